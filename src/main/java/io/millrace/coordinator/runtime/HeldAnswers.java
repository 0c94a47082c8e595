package io.millrace.coordinator.runtime;

import io.millrace.common.Refusal;
import io.millrace.coordinator.Answer;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Answers that no commit vouches for, held until it is known that the shard was still led here when they were decided. One check is
 * under way at a time; what is decided meanwhile shares the next one, for a check says nothing of the time after its beginning.
 *
 * <p>Owned by the shard's context. Bounded by the requests in flight.
 */
final class HeldAnswers {
    private final Supplier<Future<Optional<Refusal>>> check;
    private final BiConsumer<Answer<?>, Optional<Refusal>> release;
    private List<Answer<?>> waiting = new ArrayList<>();
    private boolean checking;

    /** Each answer goes to {@code release}, with the doubt that the check has left. */
    HeldAnswers(Supplier<Future<Optional<Refusal>>> check, BiConsumer<Answer<?>, Optional<Refusal>> release) {
        this.check = check;
        this.release = release;
    }

    void add(Answer<?> answer) {
        waiting.add(answer);
    }

    /** Begins a check for those that wait, unless one is under way. */
    void check() {
        if (checking || waiting.isEmpty()) {
            return;
        }
        List<Answer<?>> covered = waiting;
        waiting = new ArrayList<>();
        checking = true;
        check.get().onSuccess(doubt -> {
            checking = false;
            covered.forEach(answer -> release.accept(answer, doubt));
            check();
        });
    }
}
