package io.millrace.coordinator.group;

import static io.millrace.coordinator.group.ClassicClient.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.DeletePartitionOffsets;
import io.millrace.coordinator.group.command.EndOffsetTransaction;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.command.OffsetTransaction;
import io.millrace.coordinator.group.command.TransactionVerified;
import io.millrace.coordinator.group.command.VerifyTransaction;
import io.millrace.coordinator.group.command.ViewGroups;
import io.millrace.coordinator.group.common.GroupSettings;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Positions in a topic that was deleted and made anew under the same name. */
class RecreatedTopicOffsetsTest {
    private static final TopicPartition ORDERS_0 = new TopicPartition("orders", 0);

    private final FakeTopics topics = FakeTopics.none().with("orders", 1);
    private final GroupDriver driver = new GroupDriver(GroupSettings.DEFAULTS, topics, new Random(1));
    private final TopicId before = id();

    private TopicId id() {
        return topics.byName("orders").orElseThrow().id();
    }

    @BeforeEach
    void recreate() {
        assertThat(commit(before, 5, Optional.empty())).isEmpty();
        topics.remove("orders");
        topics.with("orders", 1);
    }

    private Optional<Reason> commit(TopicId topicId, long offset, Optional<OffsetTransaction> transaction) {
        var pending = driver.send(new OffsetCommit(
                GROUP,
                "",
                Optional.empty(),
                -1,
                Optional.empty(),
                transaction,
                true,
                List.of(new OffsetCommit.PartitionOffset(topicId, ORDERS_0, offset, -1, ""))));
        if (pending.waits()) {
            VerifyTransaction question = driver.nextQuestion();
            driver.send(new TransactionVerified(
                    question.transaction().producerId(),
                    question.transaction().producerEpoch(),
                    question.attempt(),
                    Optional.empty()));
        }
        return pending.reply().partitions().get(0).error().map(OperationError::reason);
    }

    private long fetched() {
        return fetch(Optional.of(List.of(ORDERS_0))).get(0).offset();
    }

    private List<OffsetFetch.FetchedOffset> fetch(Optional<List<TopicPartition>> wanted) {
        return driver.send(new OffsetFetch(GROUP, Optional.empty(), -1, false, wanted))
                .reply()
                .offsets();
    }

    /** Nobody coordinated the group when the topic was deleted. */
    @Test
    void areNotThoseOfTheNewTopic() {
        for (String where : List.of("here", "after a failover")) {
            assertThat(fetched()).as(where).isEqualTo(OffsetFetch.NO_OFFSET);
            assertThat(fetch(Optional.empty())).as(where).isEmpty();
            assertThat(driver.send(new ViewGroups(List.of(GROUP)))
                            .reply()
                            .groups()
                            .get(0)
                            .partitions())
                    .as(where)
                    .isEmpty();
            driver.failOver();
        }
    }

    @Test
    void areNotTakenAnyMoreAndLeaveThoseOfTheNewTopicAlone() {
        commit(id(), 2, Optional.empty());

        assertThat(commit(before, 9, Optional.empty())).contains(Reason.UNKNOWN_TOPIC_OR_PARTITION);

        assertThat(fetched()).isEqualTo(2);
    }

    @Test
    void areForgottenWithoutThoseOfTheNewTopic() {
        commit(id(), 2, Optional.empty());

        var forgotten =
                driver.send(new DeletePartitionOffsets(List.of(new DeletePartitionOffsets.Deleted(before, ORDERS_0))));

        assertThat(forgotten.reply().count()).isZero();
        assertThat(fetched()).isEqualTo(2);
    }

    @Test
    void doNotComeBackWithATransaction() {
        TopicId second = id();
        assertThat(commit(second, 7, Optional.of(new OffsetTransaction("tx", 99, (short) 0, true))))
                .isEmpty();
        topics.remove("orders");
        topics.with("orders", 1);

        driver.send(new EndOffsetTransaction(99, (short) 0, 1, true, false)).reply();

        assertThat(fetched()).isEqualTo(OffsetFetch.NO_OFFSET);
    }
}
