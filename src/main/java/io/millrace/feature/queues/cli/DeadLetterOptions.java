package io.millrace.feature.queues.cli;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.feature.queues.http.model.DlqOffset;
import io.millrace.feature.queues.http.model.DlqSelection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that select records of a DLQ topic. Confined to its command. */
final class DeadLetterOptions {
    @Parameters(index = "0", paramLabel = "topic", description = "Name of the DLQ topic.")
    private String topic = "";

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "partition:offset",
            description = "DLQ records to select, as printed by 'dead-letter show'.")
    private List<String> records = List.of();

    @Option(names = "--all", description = "Select all unresolved records.")
    private boolean all;

    @Option(
            names = "--filter",
            paramLabel = "expression",
            description = "Select the unresolved records that match a CEL expression, such as headers['dlq.reason'] =="
                    + " 'rejected'.")
    private Optional<String> filter = Optional.empty();

    @Option(names = "--max", paramLabel = "n", description = "Maximum number of records to select.")
    private Optional<Long> max = Optional.empty();

    @Option(
            names = "--before",
            paramLabel = "partition:offset",
            split = ",",
            description = "Select only records before these offsets, which a plan prints.")
    private List<String> before = List.of();

    /** Returns the argument that limits a later run to the records of a plan. */
    String boundsOf(@Nullable List<DlqOffset> ends) {
        return ends == null || ends.isEmpty() || isExplicit() || !before.isEmpty()
                ? ""
                : ends.stream()
                        .map(end -> end.partition() + ":" + end.offset())
                        .collect(Collectors.joining(",", " --before ", ""));
    }

    String topic() {
        return topic;
    }

    /** Returns the message for an empty selection. */
    String noneOpen() {
        return "Nothing to do: no unresolved records in " + topic + " match. Run 'millrace dead-letter show " + topic
                + "' to list unresolved records.";
    }

    boolean isExplicit() {
        return !records.isEmpty();
    }

    /**
     * Builds the request.
     *
     * @param processed the number of records that earlier requests have used of {@code --max}
     */
    DlqSelection toRequest(boolean again, long processed) {
        if ((isExplicit() ? 1 : 0) + (all ? 1 : 0) + (filter.isPresent() ? 1 : 0) != 1) {
            throw CommandFailure.usage("Specify exactly one of: partition:offset arguments, --filter or --all.");
        }
        return new DlqSelection(
                isExplicit() ? records.stream().map(DeadLetterOptions::parse).toList() : null,
                filter.orElse(null),
                all,
                again || isExplicit(),
                max.map(limit -> limit - processed).orElse(null),
                before.isEmpty()
                        ? null
                        : before.stream().map(DeadLetterOptions::parse).toList());
    }

    private static DlqOffset parse(String record) {
        if (!record.matches("\\d{1,9}:\\d{1,18}")) {
            throw CommandFailure.usage("Invalid DLQ record '" + record + "'. Expected partition:offset, such as 0:17.");
        }
        String[] parts = record.split(":", 2);
        return new DlqOffset(Integer.parseInt(parts[0]), Long.parseLong(parts[1]));
    }
}
