package io.millrace.coordinator.runtime;

import static java.util.Objects.requireNonNull;

import io.millrace.coordinator.Command;
import io.millrace.coordinator.Coordinator;
import io.millrace.coordinator.Decision;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.Effect;
import io.millrace.coordinator.EncodedEvent;
import io.millrace.coordinator.EventCodec;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.TimerKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The smallest machine that has durable state, parked answers and timers: named counters. */
final class Counters implements Coordinator<Counters.Counted> {
    private final Map<String, Long> totals = new HashMap<>();
    private final Map<String, ReplyToken<Long>> parked = new HashMap<>();

    /** A counter's new total. */
    record Counted(String name, long total) {}

    record Add(String name, long amount) implements Command<Long> {}

    /** As {@link Add}, and has the new total announced. */
    record AddAloud(String name, long amount) implements Command<Long> {}

    /** A total that was announced. */
    record Announcement(String name, long total) implements Effect {}

    record Read(String name) implements Command<Long> {}

    /** As {@link Read}, where an outdated total would do harm. */
    record ReadLatest(String name) implements Command<Long> {
        @Override
        public boolean needsLeadershipCheck() {
            return true;
        }
    }

    /** Is answered with the total after a while. */
    record ReadLater(String name, long delayMs) implements Command<Long> {}

    /** Gets no response, and is not safe to repeat. */
    record RunOnce(String name) implements Command<Long> {
        @Override
        public boolean isRepeatable() {
            return false;
        }
    }

    record Fail() implements Command<Long> {}

    /** Writes so many events at once. */
    record AddMany(String name, int count) implements Command<Long> {}

    private record Later(String name) implements TimerKey {}

    @Override
    @SuppressWarnings("unchecked") // All commands here are answered with a number.
    public <R> Decision<Counted> decide(Command<R> command, ReplyToken<R> replyTo, long nowMs) {
        DecisionBuilder<Counted> decisionBuilder = new DecisionBuilder<>(nowMs, this::apply);
        ReplyToken<Long> reply = (ReplyToken<Long>) replyTo;
        switch (command) {
            case Add add -> {
                decisionBuilder.emit(new Counted(add.name(), total(add.name()) + add.amount()));
                decisionBuilder.respond(reply, total(add.name()));
            }
            case AddAloud aloud -> {
                decisionBuilder.emit(new Counted(aloud.name(), total(aloud.name()) + aloud.amount()));
                decisionBuilder.addEffect(new Announcement(aloud.name(), total(aloud.name())));
                decisionBuilder.respond(reply, total(aloud.name()));
            }
            case AddMany many -> {
                for (int i = 0; i < many.count(); i++) {
                    decisionBuilder.emit(new Counted(many.name(), total(many.name()) + 1));
                }
                decisionBuilder.respond(reply, total(many.name()));
            }
            case ReadLater later -> {
                parked.put(later.name(), reply);
                decisionBuilder.schedule(new Later(later.name()), later.delayMs());
            }
            case RunOnce once -> parked.put(once.name(), reply);
            case Read read -> decisionBuilder.respond(reply, total(read.name()));
            case ReadLatest read -> decisionBuilder.respond(reply, total(read.name()));
            default -> throw new IllegalStateException("made by a test");
        }
        return decisionBuilder.build();
    }

    @Override
    public Decision<Counted> onTimer(TimerKey timer, long nowMs) {
        DecisionBuilder<Counted> decisionBuilder = new DecisionBuilder<>(nowMs, this::apply);
        String name = ((Later) timer).name();
        decisionBuilder.respond(requireNonNull(parked.remove(name)), total(name));
        return decisionBuilder.build();
    }

    @Override
    public void apply(Counted event) {
        totals.put(event.name(), event.total());
    }

    @Override
    public Decision<Counted> onLoaded(long nowMs) {
        return new DecisionBuilder<Counted>(nowMs, this::apply).build();
    }

    private long total(String name) {
        return totals.getOrDefault(name, 0L);
    }

    /** Name as the key, total as the value; keys that begin with a question mark are of no known kind, with a ! unreadable. */
    static final class Codec implements EventCodec<Counted> {
        @Override
        public EncodedEvent encode(Counted event) {
            return new EncodedEvent(
                    ByteBuffer.wrap(event.name().getBytes(StandardCharsets.UTF_8)),
                    ByteBuffer.allocate(8).putLong(0, event.total()));
        }

        @Override
        public Optional<Counted> decode(ByteBuffer key, @Nullable ByteBuffer value) {
            String name = StandardCharsets.UTF_8.decode(key.duplicate()).toString();
            if (name.startsWith("!")) {
                throw new IllegalArgumentException("made by a test");
            }
            return name.startsWith("?")
                    ? Optional.empty()
                    : Optional.of(new Counted(name, value == null ? 0 : value.getLong(value.position())));
        }
    }
}
