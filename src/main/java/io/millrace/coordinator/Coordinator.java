package io.millrace.coordinator;

/**
 * A replicated state machine. Each shard has one instance, owned by that shard's worker.
 *
 * <p>The runtime must follow this contract:
 *
 * <ol>
 * <li>{@link #apply} every event of the log in order, call {@link #onLoaded} once, and only then call {@link #decide} and
 *     {@link #onTimer}.
 * <li>A decision's events are already applied when it is returned. Append them in order, as one batch. If the append
 *     fails, discard the instance and load a new one from the log.
 * <li>Release a decision's responses and run its effects only when everything applied so far is committed. This
 *     includes decisions without events, because they may have read uncommitted state.
 * <li>When an instance is discarded, fail every reply token that it has not completed.
 * </ol>
 *
 * @param <E> the event type
 */
public interface Coordinator<E> {
    /**
     * Handles a command of this state machine's kind. The token is completed exactly once, by this decision or a later
     * one.
     */
    <R> Decision<E> decide(Command<R> command, ReplyToken<R> replyTo, long nowMs);

    /** Handles an expired timer. The runtime must not fire a timer that has since been canceled or rescheduled. */
    Decision<E> onTimer(TimerKey timer, long nowMs);

    /** Applies an event. This is the only way to change durable state. */
    void apply(E event);

    /** Starts serving and schedules the timers. Called after the log has been replayed, even if it was empty. */
    Decision<E> onLoaded(long nowMs);

    /**
     * Releases the instance's share of the heap. Called once when it is discarded, even if it never finished loading.
     */
    default void onUnloaded() {}
}
