package io.millrace.metadata.quorum;

import io.millrace.cluster.register.HeadRegisterResult;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The head register of a simulation: it forgets everything now and then, does not answer, and applies late what it did not answer.
 * Confined to one simulation. Goes with {@code cluster.register}.
 */
final class SimulatedRegister {
    private static final int ANSWER_MS = 10;
    private static final int LATE_MS = 4_000;

    private final SimulatedTime time;
    private final double unknown;
    private Optional<Entry> head = Optional.empty();
    private int lineage;
    boolean reachable = true;

    /** @param unknown how often it does not answer in time */
    SimulatedRegister(SimulatedTime time, double unknown) {
        this.time = time;
        this.unknown = unknown;
    }

    void forget() {
        head = Optional.empty();
        lineage++;
    }

    void read(Consumer<HeadRegisterResult> reader) {
        boolean fails = !reachable || time.happens(unknown);
        HeadRegisterResult answer = fails
                ? new HeadRegisterResult.Unknown("the register does not answer")
                : head.<HeadRegisterResult>map(HeadRegisterResult.Holds::new).orElseGet(HeadRegisterResult.Empty::new);
        time.after(1 + time.random.nextInt(2 * ANSWER_MS), () -> reader.accept(answer));
    }

    void swap(Optional<EntryId> expected, Entry update, Consumer<HeadRegisterResult> writer) {
        int begun = lineage;
        if (!reachable || time.happens(unknown)) {
            if (time.random.nextBoolean()) {
                time.after(time.random.nextInt(LATE_MS), () -> swap(begun, expected, update));
            }
            time.after(1_000, () -> writer.accept(new HeadRegisterResult.Unknown("no answer in time")));
            return;
        }
        time.after(1 + time.random.nextInt(ANSWER_MS), () -> {
            boolean done = swap(begun, expected, update) && !time.happens(0.1); // a retry finds its own value: false
            time.after(
                    1 + time.random.nextInt(ANSWER_MS),
                    () -> writer.accept(done ? new HeadRegisterResult.Swapped() : new HeadRegisterResult.Lost()));
        });
    }

    private boolean swap(int begun, Optional<EntryId> expected, Entry update) {
        boolean matches = begun == lineage && head.map(Entry::id).equals(expected);
        if (matches) {
            head = Optional.of(update);
        }
        return matches;
    }
}
