package io.millrace.feature.schemas.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.common.text.Amounts;
import io.millrace.feature.schemas.http.SchemaJson.SubjectList;
import io.millrace.feature.schemas.http.SchemaJson.SubjectSummary;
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

    @Mixin
    private JsonOption json = new JsonOption();

    @Parameters(arity = "0..1", paramLabel = "text", description = "List only subjects whose names contain this text.")
    private String search = "";

    @Option(names = "--deleted", description = "Include soft-deleted subjects.")
    private boolean deleted;

    SchemaListCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        SubjectList found = registry.client()
                .get(
                        "/admin/subjects?page_size=" + MAX_SUBJECTS + "&deleted=" + deleted + "&search="
                                + BrokerHttpClient.urlEncode(search),
                        SubjectList.class);
        json.print(console, found, this::print);
        if (found.total() > MAX_SUBJECTS) {
            console.printErr(Amounts.count(found.total() - MAX_SUBJECTS, "more subject is", "more subjects are")
                    + " not shown. Specify part of a subject name to narrow the list.");
        }
        return ExitCode.OK;
    }

    private void print(SubjectList found) {
        if (found.total() == 0) {
            console.printErr("No subjects found" + (search.isEmpty() ? "." : " that match " + search + "."));
            return;
        }
        Table table = new Table("subject", "versions", "latest", "id", "type", "compatibility", "");
        for (SubjectSummary subject : found.subjects()) {
            table.row(
                    subject.subject(),
                    subject.versions(),
                    subject.version(),
                    subject.id(),
                    subject.type(),
                    subject.compatibility(),
                    subject.deleted() ? "deleted" : "");
        }
        table.print(console);
    }
}
