package io.millrace.feature.queues.cli;

import io.millrace.cli.terminal.CommandFailure;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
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
    private List<String> letters = List.of();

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

    String topic() {
        return topic;
    }

    /** Returns the message for an empty selection. */
    String noneOpen() {
        return "Nothing to do: no unresolved records in " + topic + " match. Run 'millrace dead-letter show " + topic
                + "' to list unresolved records.";
    }

    JsonObject toJson() {
        if ((letters.isEmpty() ? 0 : 1) + (all ? 1 : 0) + (filter.isPresent() ? 1 : 0) != 1) {
            throw CommandFailure.usage("Specify exactly one of: partition:offset arguments, --filter or --all.");
        }
        JsonObject json = new JsonObject();
        if (!letters.isEmpty()) {
            json.put("letters", recordLocations(letters));
        }
        if (all) {
            json.put("all", true);
        }
        filter.ifPresent(text -> json.put("filter", text));
        max.ifPresent(count -> json.put("max", count));
        return json;
    }

    private static JsonArray recordLocations(List<String> letters) {
        JsonArray places = new JsonArray();
        for (String letter : letters) {
            if (!letter.matches("\\d{1,9}:\\d{1,18}")) {
                throw CommandFailure.usage(
                        "Invalid DLQ record '" + letter + "'. Expected partition:offset, such as 0:17.");
            }
            String[] parts = letter.split(":", 2);
            places.add(new JsonObject()
                    .put("partition", Integer.parseInt(parts[0]))
                    .put("offset", Long.parseLong(parts[1])));
        }
        return places;
    }
}
