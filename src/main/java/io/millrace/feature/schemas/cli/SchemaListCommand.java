package io.millrace.feature.schemas.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Table;
import io.millrace.common.text.Amounts;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists subjects with their latest versions. */
@Command(name = "list", description = "List subjects with their latest versions.")
final class SchemaListCommand implements Callable<Integer> {
    private static final int MAX_SUBJECTS = 10_000;

    private final Console console;

    @Mixin
    private Registry registry = new Registry();

    @Parameters(arity = "0..1", paramLabel = "text", description = "List only subjects whose names contain this text.")
    private String search = "";

    @Option(names = "--deleted", description = "Include soft-deleted subjects.")
    private boolean deleted;

    SchemaListCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        JsonObject found = registry.get("/admin/subjects?page_size=" + MAX_SUBJECTS + "&deleted=" + deleted + "&search="
                + BrokerHttpClient.urlEncode(search));
        Table table = new Table("subject", "versions", "latest", "id", "type", "compatibility", "");
        for (Object each : found.getJsonArray("subjects")) {
            JsonObject subject = (JsonObject) each;
            table.row(
                    subject.getString("subject"),
                    subject.getInteger("versions"),
                    subject.getInteger("version"),
                    subject.getInteger("id"),
                    subject.getString("type"),
                    subject.getString("compatibility"),
                    subject.getBoolean("deleted") ? "deleted" : "");
        }
        int total = found.getInteger("total");
        if (total == 0) {
            console.printErr("No subjects found" + (search.isEmpty() ? "." : " that match " + search + "."));
            return ExitCode.OK;
        }
        table.print(console);
        if (total > MAX_SUBJECTS) {
            console.printErr(Amounts.count(total - MAX_SUBJECTS, "more subject is", "more subjects are")
                    + " not shown. Specify part of a subject name to narrow the list.");
        }
        return ExitCode.OK;
    }
}
