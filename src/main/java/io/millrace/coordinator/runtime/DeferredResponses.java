package io.millrace.coordinator.runtime;

import io.millrace.common.OperationError;
import io.millrace.coordinator.CommandResponse;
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
final class DeferredResponses {
    private final Supplier<Future<Optional<OperationError>>> check;
    private final BiConsumer<CommandResponse<?>, Optional<OperationError>> release;
    private List<CommandResponse<?>> waiting = new ArrayList<>();
    private boolean checking;

    /** Each response is passed to {@code release}, together with the error if the leadership check failed. */
    DeferredResponses(
            Supplier<Future<Optional<OperationError>>> check,
            BiConsumer<CommandResponse<?>, Optional<OperationError>> release) {
        this.check = check;
        this.release = release;
    }

    void add(CommandResponse<?> commandResponse) {
        waiting.add(commandResponse);
    }

    /** Starts a check for the waiting responses, unless one is in flight. */
    void check() {
        if (checking || waiting.isEmpty()) {
            return;
        }
        List<CommandResponse<?>> covered = waiting;
        waiting = new ArrayList<>();
        checking = true;
        check.get().onSuccess(unconfirmed -> {
            checking = false;
            covered.forEach(commandResponse -> release.accept(commandResponse, unconfirmed));
            check();
        });
    }
}
