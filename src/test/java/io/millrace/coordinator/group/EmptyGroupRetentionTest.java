package io.millrace.coordinator.group;

import static io.millrace.coordinator.group.ClassicClient.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.coordinator.group.common.ConsumerTimings;
import io.millrace.coordinator.group.common.GroupSettings;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The retention of a consumer or streams group's offsets starts when its last member is gone. */
class EmptyGroupRetentionTest {
    private static final long RETENTION_MS = 600_000;
    private static final long CHECK_MS = 10_000;

    private final AtomicBoolean held = new AtomicBoolean();
    private final GroupDriver driver = new GroupDriver(
            new GroupSettings(
                    GroupSettings.Classic.DEFAULTS,
                    GroupSettings.Consumer.DEFAULTS,
                    new GroupSettings.Offsets(4_096, RETENTION_MS, CHECK_MS, (_, _, _, _, _) -> held.get())),
            ConsumerTimings.fixed(GroupDriver.SESSION_TIMEOUT_MS, 5_000, 1_000),
            FakeTopics.none().with("orders", 2),
            new Random(1));
    private final ConsumerClient consumer = new ConsumerClient(driver, "m-1");
    private final StreamsClient streams = new StreamsClient(driver, "m-1", "p-1", Topologies.counting());

    @ParameterizedTest
    @CsvSource({"consumer,leave", "consumer,timeout", "streams,leave", "streams,timeout"})
    void keepsOldOffsetsForTheRetentionTimeAcrossRestart(String type, String departure) {
        boolean isConsumer = type.equals("consumer");
        commit();
        for (long passed = 0; passed < 2 * RETENTION_MS; passed += CHECK_MS) {
            Runnable heartbeat = isConsumer ? consumer::beat : streams::heartbeat;
            heartbeat.run();
            driver.advanceMs(CHECK_MS);
        }
        if (departure.equals("timeout")) {
            driver.advanceMs(GroupDriver.SESSION_TIMEOUT_MS - CHECK_MS);
        } else if (isConsumer) {
            consumer.leave(-1);
        } else {
            streams.leave();
        }

        driver.advanceMs(RETENTION_MS / 2);
        driver.failOver();
        driver.advanceMs(RETENTION_MS / 2 - CHECK_MS);

        assertThat(offsetCount()).isOne();
        driver.advanceMs(2 * CHECK_MS);
        assertThat(offsetCount()).isZero();
        assertThat(driver.machine().groups().byId(GROUP)).isEmpty();
    }

    @Test
    void keepsAnExpiredOffsetUntilTheHoldOfARestoreEnds() {
        held.set(true);
        commit();
        driver.advanceMs(2 * RETENTION_MS);
        assertThat(offsetCount()).isOne();

        held.set(false);
        driver.advanceMs(2 * CHECK_MS);

        assertThat(offsetCount()).isZero();
    }

    @Test
    void keepsOffsetThatIsCommittedToEmptyGroupForTheWholeRetentionTime() {
        consumer.beat();
        consumer.leave(-1);
        commit();
        driver.advanceMs(RETENTION_MS / 2);
        commit();

        driver.advanceMs(RETENTION_MS - CHECK_MS);

        assertThat(offsetCount()).isOne();
    }

    @Test
    void nextMemberDoesNotWaitForTheAssignmentInterval() {
        consumer.beat();
        driver.advanceMs(2_000);
        consumer.leave(-1);
        ConsumerClient next = new ConsumerClient(driver, "m-2");

        next.beat();

        assertThat(next.owned).isEqualTo(consumer.owned);
    }

    private void commit() {
        driver.send(ClassicClient.commitOf(GROUP, "", Optional.empty(), -1, "orders", 0, 5, ""));
    }

    private int offsetCount() {
        return driver.machine().groups().offsets().ofGroup(GROUP).size();
    }
}
