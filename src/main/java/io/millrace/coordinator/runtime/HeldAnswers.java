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
 * Holds responses that no commit backs until this broker is confirmed to have led the shard when they were computed.
 * One leadership check is in flight at a time. Responses computed meanwhile share the next check, because a check
 * proves nothing about the time after it started.
 *
 * <p>Owned by the shard's context. Bounded by the requests in flight.
 */
final class HeldAnswers {
    private final Supplier<Future<Optional<Refusal>>> check;
    private final BiConsumer<Answer<?>, Optional<Refusal>> release;
    private List<Answer<?>> waiting = new ArrayList<>();
    private boolean checking;

    /** Each response is passed to {@code release}, together with the error if the leadership check failed. */
    HeldAnswers(Supplier<Future<Optional<Refusal>>> check, BiConsumer<Answer<?>, Optional<Refusal>> release) {
        this.check = check;
        this.release = release;
    }

    void add(Answer<?> answer) {
        waiting.add(answer);
    }

    /** Starts a check for the waiting responses, unless one is in flight. */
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
