package io.millrace.feature.balancer.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.metadata.move.MoveImage;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows what the balancer is doing. It changes nothing. */
@Command(
        name = "balance",
        description = "Show the balancer's state, moves and history. With balance=off, preview its first moves.")
public final class BalanceCommand implements Callable<Integer> {
    private final Console console;

    @Option(
            names = "--limit",
            paramLabel = "n",
            defaultValue = "20",
            description = "Maximum number of moves in each list. Default: ${DEFAULT-VALUE}.")
    private int limit;

    @Mixin
    private JsonOption json = new JsonOption();

    @Mixin
    private NodeOptions node = new NodeOptions();

    public BalanceCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (limit < 0 || limit > MoveImage.MAX_HISTORY) {
            throw CommandFailure.usage("--limit must be between 0 and " + MoveImage.MAX_HISTORY + ".");
        }
        JsonObject status = node.httpClient().get("/admin/balance?limit=" + limit);
        json.print(console, status, this::print);
        return ExitCode.OK;
    }

    private void print(JsonObject status) {
        console.println(status.getString("message"));
        if (status.getString("state").equals("standalone")) {
            return;
        }
        console.println("balance=" + status.getString("mode") + ", at most "
                + DisplayFormat.bytes(status.getDouble("bytes_per_second")) + "/s per broker");
        objects(status.getJsonArray("underloaded")).forEach(broker -> console.println(broker.getString("message")));

        moves("In flight", status.getJsonObject("in_flight"), "lag", BalanceCommand::lag);
        JsonObject plan = status.getJsonObject("plan");
        boolean preview = plan.getBoolean("preview");
        String title = preview ? "Preview of the first round with balance=on" : "Deferred";
        if (preview && plan.getInteger("total") == 0) {
            console.println("");
            console.println(title + ": no moves");
        }
        moves(title, plan, "", move -> "");
        for (JsonObject wait : objects(status.getJsonArray("waits"))) {
            String example = wait.getString("example");
            console.println("  " + wait.getString("explanation") + (example == null ? "" : " Example: " + example));
        }
        moves("History, newest first", status.getJsonObject("history"), "result", BalanceCommand::result);
    }

    private void moves(String title, JsonObject list, String heading, Function<JsonObject, String> detail) {
        int total = list.getInteger("total");
        if (total == 0) {
            return;
        }
        List<JsonObject> moves = objects(list.getJsonArray("moves"));
        console.println("");
        console.println(title + ": " + DisplayFormat.count(total, "move")
                + (moves.size() < total ? ", " + moves.size() + " shown (see --limit)" : ""));
        Table table = new Table("partition", "move", "replicas", "size", heading, "reason");
        for (JsonObject move : moves) {
            boolean leader = move.getString("kind").equals("leader");
            String message = move.getString("message");
            table.row(
                    move.getString("topic") + "-" + move.getInteger("partition"),
                    move.getString("kind"),
                    brokers(move.getJsonArray("from")) + " -> " + brokers(move.getJsonArray("to")),
                    leader ? "-" : DisplayFormat.bytes(move.getDouble("size_bytes")),
                    detail.apply(move),
                    move.getString("explanation") + (message == null ? "" : " " + message));
        }
        if (!moves.isEmpty()) {
            table.print(console);
        }
    }

    private static String lag(JsonObject move) {
        Long lag = move.getLong("lag");
        return lag == null ? "unknown" : DisplayFormat.count(lag, "record");
    }

    private static String result(JsonObject move) {
        Instant ended = Instant.ofEpochMilli(move.getLong("ended_ms"));
        return move.getString("result") + " " + ended.truncatedTo(ChronoUnit.SECONDS);
    }

    private static String brokers(JsonArray ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private static List<JsonObject> objects(JsonArray array) {
        return array.stream().map(JsonObject.class::cast).toList();
    }
}
