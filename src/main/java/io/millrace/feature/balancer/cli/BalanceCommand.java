package io.millrace.feature.balancer.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.feature.balancer.http.BalanceReport;
import io.millrace.feature.balancer.http.BalanceReport.Move;
import io.millrace.feature.balancer.http.BalanceReport.Moves;
import io.millrace.feature.balancer.http.BalanceReport.WaitReason;
import io.millrace.metadata.move.MoveImage;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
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
        BalanceReport status = node.httpClient().get("/admin/balance?limit=" + limit, BalanceReport.class);
        json.print(console, status, this::print);
        return ExitCode.OK;
    }

    private void print(BalanceReport status) {
        console.println(status.message());
        if (status.state().equals("standalone")) {
            return;
        }
        console.println("balance=" + status.mode() + ", at most "
                + DisplayFormat.bytes((double) status.bytesPerSecond()) + "/s per broker");
        status.underloaded().forEach(broker -> console.println(broker.message()));

        moves("In flight", status.inFlight(), "lag", BalanceCommand::lag);
        Moves plan = status.plan();
        boolean preview = Boolean.TRUE.equals(plan.preview());
        String title = preview ? "Preview of the first round with balance=on" : "Deferred";
        if (preview && plan.total() == 0) {
            console.println("");
            console.println(title + ": no moves");
        }
        moves(title, plan, "", move -> "");
        for (WaitReason wait : status.waits()) {
            String example = wait.example();
            console.println("  " + wait.explanation() + (example == null ? "" : " Example: " + example));
        }
        moves("History, newest first", status.history(), "result", BalanceCommand::result);
    }

    private void moves(String title, Moves list, String heading, Function<Move, String> detail) {
        int total = list.total();
        if (total == 0) {
            return;
        }
        List<Move> moves = list.moves();
        console.println("");
        console.println(title + ": " + DisplayFormat.count(total, "move")
                + (moves.size() < total ? ", " + moves.size() + " shown (see --limit)" : ""));
        Table table = new Table("partition", "move", "replicas", "size", heading, "reason");
        for (Move move : moves) {
            boolean leader = move.kind().equals("leader");
            String message = move.message();
            table.row(
                    move.topic() + "-" + move.partition(),
                    move.kind(),
                    brokers(move.from()) + " -> " + brokers(move.to()),
                    leader ? "-" : DisplayFormat.bytes((double) move.sizeBytes()),
                    detail.apply(move),
                    move.explanation() + (message == null ? "" : " " + message));
        }
        if (!moves.isEmpty()) {
            table.print(console);
        }
    }

    private static String lag(Move move) {
        Long lag = move.lag();
        return lag == null ? "unknown" : DisplayFormat.count(lag, "record");
    }

    private static String result(Move move) {
        Instant ended = Instant.ofEpochMilli(Objects.requireNonNull(move.endedMs()));
        return move.result() + " " + ended.truncatedTo(ChronoUnit.SECONDS);
    }

    private static String brokers(List<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
