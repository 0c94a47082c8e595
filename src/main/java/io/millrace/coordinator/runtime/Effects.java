package io.millrace.coordinator.runtime;

import io.millrace.coordinator.Effect;

/** Runs the side effects of one kind of state machine. Called on the shard's context. */
public interface Effects {
    /** For state machines without side effects. */
    Effects NONE = (effect, shard) -> {
        throw new IllegalArgumentException("no handler for effect " + effect);
    };

    /** Starts an effect. Must not block. */
    void execute(Effect effect, ServingShard shard);
}
