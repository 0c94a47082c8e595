package io.millrace.log.wal;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.interleaving.Race;
import io.millrace.interleaving.Race.Scenario;
import io.millrace.testkit.ManualClock;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Owners that share a WAL. No submission may be left without a writer, and no two threads may write at once. */
public final class WalQueueRaces {
    private WalQueueRaces() {}

    public static Scenario threeOwners() {
        return new Scenario("three owners share a WAL", () -> {
            AtomicInteger writers = new AtomicInteger();
            AtomicInteger completed = new AtomicInteger();
            WalQueue queue = new WalQueue(
                    entries -> {
                        assertThat(writers.incrementAndGet())
                                .as("concurrent writers")
                                .isOne();
                        writers.decrementAndGet();
                    },
                    new ManualClock(0));
            Race.Task submit = () -> queue.submit(List.of(), ready -> completed.incrementAndGet(), Runnable::run);
            Race.Task inline = () -> {
                if (queue.tryWrite(List.of(), Runnable::run)) {
                    completed.incrementAndGet();
                } else {
                    submit.run();
                }
            };
            return new Race(
                    List.of(inline, submit, submit), () -> assertThat(completed).hasValue(3));
        });
    }
}
