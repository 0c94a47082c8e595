package io.millrace.feature.queues.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints DLQ records with their errors. */
@Command(name = "show", description = "Print unresolved DLQ records with their errors.")
final class DeadLetterShowCommand implements Callable<Integer> {
    private static final int MAX_PAGE = 1_000;

    private final Console console;

    @Mixin
    private HttpOption http = new HttpOption();

    @Parameters(paramLabel = "topic", description = "Name of the DLQ topic.")
    private String topic = "";

    @Option(
            names = "--filter",
            paramLabel = "expression",
            description = "Print only the records that match a CEL expression.")
    private Optional<String> filter = Optional.empty();

    @Option(
            names = "--limit",
            paramLabel = "n",
            description = "Maximum number of records to print. Default: ${DEFAULT-VALUE}.",
            defaultValue = "20")
    private int limit;

    DeadLetterShowCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        String filtered = filter.map(text -> "&filter=" + BrokerHttpClient.urlEncode(text))
                .orElse("");
        int left = limit;
        JsonObject next = new JsonObject().put("partition", 0).put("offset", 0);
        while (left > 0
                && next != null) { // Each request has a time limit, so it may return fewer records than requested.
            JsonObject found = http.node()
                    .get(HttpOption.path(
                            topic,
                            "/letters?limit=" + Math.min(left, MAX_PAGE) + "&partition=" + next.getInteger("partition")
                                    + "&offset=" + next.getLong("offset") + filtered));
            found.getJsonArray("letters").stream().map(JsonObject.class::cast).forEach(this::print);
            left -= found.getJsonArray("letters").size();
            next = found.getJsonObject("next");
        }
        if (next != null) {
            console.printlnAndFlush("There may be more records. Increase --limit to see them.");
        }
        return ExitCode.OK;
    }

    private void print(JsonObject letter) {
        JsonObject source = letter.getJsonObject("source");
        String error = letter.getString("error");
        console.println(letter.getInteger("partition") + ":" + letter.getLong("offset") + "  group "
                + letter.getString("group") + ", " + source.getString("topic") + "-"
                + source.getInteger("partition") + " at offset " + source.getLong("offset"));
        console.println("    " + letter.getString("message") + (error.isEmpty() ? "" : " " + error));
        console.println("    " + text(letter.getJsonObject("key")) + " = " + text(letter.getJsonObject("value")));
    }

    private static String text(@Nullable JsonObject payload) {
        return payload == null ? "null" : payload.getString("text") + (payload.getBoolean("cut") ? "…" : "");
    }
}
