package io.millrace.server;

import io.millrace.cli.records.ConsumeFilter;
import io.millrace.cli.records.ConsumedRecord;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.filter.CandidateRecord;
import io.millrace.filter.FilterCompilation;
import io.millrace.filter.RecordFilter;
import io.millrace.filter.cel.CelFilters;
import io.millrace.log.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Evaluates {@code consume --filter} with the broker's filter language. Confined to its command. */
final class CelConsumeFilter implements ConsumeFilter {

    private final RecordFilter filter;
    private final boolean commits;
    private long failures;

    CelConsumeFilter(Optional<String> expression, boolean commits) {
        this.filter = RecordFilter.allOf(
                expression.map(CelConsumeFilter::compile).stream().toList());
        this.commits = commits;
    }

    private static RecordFilter compile(String expression) {
        return switch (CelFilters.compile(expression)) {
            case FilterCompilation.Invalid invalid ->
                throw CommandFailure.usage("Invalid --filter at line " + invalid.line() + ", column " + invalid.column()
                        + ": " + invalid.message());
            case FilterCompilation.Compiled compiled -> compiled.filter();
        };
    }

    @Override
    public boolean rejects(ConsumedRecord record) {
        return test(record) == RecordFilter.Verdict.REJECTED;
    }

    private RecordFilter.Verdict test(ConsumedRecord record) {
        return filter.test(new Candidate(
                record.partition(),
                record.offset(),
                record.timestampMs(),
                record.key(),
                record.value(),
                record.headers()));
    }

    @Override
    public boolean matches(ConsumedRecord record, Console console) {
        RecordFilter.Verdict verdict = test(record);
        if (verdict == RecordFilter.Verdict.FAILED && failures++ == 0) {
            String message = "The filter failed in topic " + record.topic() + ". "
                    + EmbeddedMessage.asSentence(filter.firstFailure().orElse("unknown error"));
            if (commits) {
                throw CommandFailure.failed(message + " The record was not committed.");
            }
            console.printErr(message);
        }
        return verdict == RecordFilter.Verdict.ACCEPTED;
    }

    @Override
    public void finish(Console console, boolean decoded) {
        filter.ambiguity().ifPresent(console::printErr);
        filter.missingField()
                .ifPresent(missing ->
                        console.printErr(missing + (decoded ? "" : " For records with a schema, add --decode.")));
        if (failures > 0) {
            throw CommandFailure.failed("The output may be incomplete: the filter failed on "
                    + DisplayFormat.count(failures, "record") + ".");
        }
    }

    private record Candidate(
            int partition,
            long offset,
            long timestampMs,
            @Nullable ByteBuffer key,
            @Nullable ByteBuffer value,
            List<RecordHeader> headers)
            implements CandidateRecord {}
}
