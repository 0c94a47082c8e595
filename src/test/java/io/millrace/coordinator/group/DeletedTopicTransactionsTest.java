package io.millrace.coordinator.group;

import static io.millrace.coordinator.group.ClassicClient.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.DeletePartitionOffsets;
import io.millrace.coordinator.group.command.DrainOffsets;
import io.millrace.coordinator.group.command.EndOffsetTransaction;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.command.OffsetTransaction;
import io.millrace.coordinator.group.command.TransactionVerified;
import io.millrace.coordinator.group.common.GroupSettings;
import io.millrace.coordinator.group.offset.ParkedOffsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The pending offsets of a topic that is deleted and restored. */
class DeletedTopicTransactionsTest {
    private static final long PRODUCER = 99;
    private static final long CLOSE_MS = 10_000;
    private static final Optional<OffsetTransaction> IN_TRANSACTION =
            Optional.of(new OffsetTransaction("tx", PRODUCER, (short) 0, true));

    private final FakeTopics topics = FakeTopics.none().with("orders", 1).with("other", 1);
    private final GroupDriver driver = new GroupDriver(GroupSettings.DEFAULTS, topics, new Random(1));
    private final TopicId orders = idOf("orders");

    @Test
    void aDrainFindsOnlyTheTransactionsWithOffsetsOfItsTopics() {
        commit("orders", 10, IN_TRANSACTION);

        assertThat(drain(orders, 0)).containsExactly(PRODUCER);
        assertThat(drain(idOf("other"), 0)).isEmpty();
        assertThat(commit("orders", 11, IN_TRANSACTION)).isEmpty();
    }

    @Test
    void aDrainRejectsTransactionalOffsetsOfItsTopicsForALimitedTime() {
        drain(orders, CLOSE_MS);

        assertThat(commit("orders", 10, IN_TRANSACTION)).contains(Reason.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(commit("orders", 5, Optional.empty())).isEmpty();
        assertThat(commit("other", 10, IN_TRANSACTION)).isEmpty();
        driver.advanceMs(CLOSE_MS);
        assertThat(commit("orders", 10, IN_TRANSACTION)).isEmpty();
    }

    @Test
    void aRestoredTopicTakesOffsetsAtOnce() {
        drain(orders, CLOSE_MS);
        topics.delete("orders");
        announce("orders");

        topics.restore(orders, "orders");

        assertThat(commit("orders", 10, IN_TRANSACTION)).isEmpty();
    }

    @Test
    void aPendingOffsetIsUnstableBeforeItIsMovedBack() {
        commit("orders", 10, IN_TRANSACTION);
        topics.delete("orders");
        announce("orders");

        topics.restore(orders, "renamed");

        assertThat(fetch("renamed").error().map(OperationError::reason)).contains(Reason.UNSTABLE_OFFSET_COMMIT);
    }

    static IntStream seeds() {
        return IntStream.range(0, 200);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void offsetsThatTheDrainHasMissedShareTheOutcomeOfTheirTransaction(int seed) {
        Random random = new Random(seed * 7_919L);
        boolean commits = random.nextInt(3) > 0;
        long before = random.nextBoolean() ? 5 : OffsetFetch.NO_OFFSET;
        boolean recreated = random.nextBoolean();
        String name = recreated || random.nextBoolean() ? "renamed" : "orders";
        if (before >= 0) {
            commit("orders", before, Optional.empty());
        }
        commit("orders", 10, IN_TRANSACTION);
        List<Runnable> steps = new ArrayList<>();
        steps.add(() -> {
            topics.delete("orders");
            announceOrFailOver("orders", random);
            if (recreated) {
                topics.with("orders", 1);
                commit("orders", 2, Optional.empty());
            }
        });
        steps.add(() -> {
            topics.restore(orders, name);
            announceOrFailOver(ParkedOffsets.nameOf(orders), random);
        });
        steps.add(
                random.nextInt(3),
                () -> driver.send(new EndOffsetTransaction(PRODUCER, (short) 1, 1, commits, true))
                        .reply());
        steps.addAll(random.nextInt(4), Collections.<Runnable>nCopies(random.nextInt(2), driver::failOver));

        steps.forEach(Runnable::run);

        assertThat(fetch(name).error()).isEmpty();
        assertThat(fetch(name).offset()).isEqualTo(commits ? 10 : before);
        if (recreated) {
            assertThat(fetch("orders").offset()).isEqualTo(2);
        }
    }

    /** A shard that has no coordinator during a change learns of it when it is loaded. */
    private void announceOrFailOver(String storedName, Random random) {
        if (random.nextBoolean()) {
            announce(storedName);
        } else {
            driver.failOver();
            driver.advanceMs(1);
        }
    }

    private void announce(String storedName) {
        var deleted = new DeletePartitionOffsets.Deleted(orders, new TopicPartition(storedName, 0));
        driver.send(new DeletePartitionOffsets(List.of(deleted))).reply();
    }

    private Set<Long> drain(TopicId topic, long closeMs) {
        return driver.send(new DrainOffsets(Set.of(topic), closeMs)).reply().producerIds();
    }

    private TopicId idOf(String topic) {
        return topics.byName(topic).orElseThrow().id();
    }

    private Optional<Reason> commit(String topic, long offset, Optional<OffsetTransaction> transaction) {
        var position = new OffsetCommit.PartitionOffset(idOf(topic), new TopicPartition(topic, 0), offset, -1, "");
        var pending = driver.send(new OffsetCommit(
                GROUP, "", Optional.empty(), -1, Optional.empty(), transaction, true, List.of(position)));
        if (pending.waits()) {
            driver.send(new TransactionVerified(
                    PRODUCER, (short) 0, driver.nextQuestion().attempt(), Optional.empty()));
        }
        return pending.reply().partitions().get(0).error().map(OperationError::reason);
    }

    private OffsetFetch.FetchedOffset fetch(String topic) {
        return driver.send(new OffsetFetch(
                        GROUP, Optional.empty(), -1, true, Optional.of(List.of(new TopicPartition(topic, 0)))))
                .reply()
                .offsets()
                .get(0);
    }
}
