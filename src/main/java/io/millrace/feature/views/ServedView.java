package io.millrace.feature.views;

import io.millrace.common.TopicId;
import io.millrace.filter.RecordFilter;
import io.millrace.http.alert.LocalAlert;
import io.millrace.metadata.ViewRegistration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** One view on this broker: its current definition, its place in the scheduler and its counters. Thread-safe. */
final class ServedView {
    private final TopicId id;
    private final String name;
    private final TopicId topicId;
    private final FilterScheduler.Queue queue = new FilterScheduler.Queue();
    private final Counters counters = new Counters();
    private final FilterFailures failures = new FilterFailures();
    private volatile ViewProgram program;

    /** What the view has done on this broker. Each reader counts separately. */
    record Counters(
            AtomicLong scannedBytes,
            AtomicLong sentBytes,
            AtomicLong matched,
            AtomicLong rejected,
            AtomicLong failed,
            AtomicLong expiredOffsets,
            AtomicLong filterNanos) {
        Counters() {
            this(
                    new AtomicLong(),
                    new AtomicLong(),
                    new AtomicLong(),
                    new AtomicLong(),
                    new AtomicLong(),
                    new AtomicLong(),
                    new AtomicLong());
        }

        void count(RecordFilter.Verdict verdict, long records) {
            AtomicLong counter = switch (verdict) {
                case ACCEPTED -> matched;
                case REJECTED -> rejected;
                case FAILED -> failed;
            };
            counter.addAndGet(records);
        }
    }

    ServedView(ViewRegistration view, ViewDefinition definition) {
        this.id = view.id();
        this.name = view.name();
        this.topicId = view.topicId();
        this.program = new ViewProgram(definition, failures);
    }

    /** Called only by the image publisher. */
    void redefine(ViewDefinition definition) {
        if (!definition.equals(program.definition())) {
            program = new ViewProgram(definition, failures);
        }
    }

    TopicId id() {
        return id;
    }

    String name() {
        return name;
    }

    TopicId topicId() {
        return topicId;
    }

    FilterScheduler.Queue queue() {
        return queue;
    }

    Counters counters() {
        return counters;
    }

    ViewProgram program() {
        return program;
    }

    Stream<LocalAlert> alerts(long nowNanos) {
        return Stream.concat(
                failures.alert(program.definition(), nowNanos).stream(), program.findings().alerts().stream());
    }
}
