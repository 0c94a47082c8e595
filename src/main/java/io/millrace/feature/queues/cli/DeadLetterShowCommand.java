package io.millrace.feature.queues.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.feature.queues.http.model.DlqOffset;
import io.millrace.feature.queues.http.model.DlqRecord;
import io.millrace.feature.queues.http.model.DlqRecordPage;
import java.util.ArrayList;
import java.util.List;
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
    private JsonOption json = new JsonOption();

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
        List<DlqRecord> records = new ArrayList<>();
        int left = limit;
        DlqOffset next = new DlqOffset(0, 0);
        // Each request has a time limit, so it may return fewer records than requested.
        while (left > 0 && next != null) {
            DlqRecordPage page = fetch(next, Math.min(left, MAX_PAGE));
            page.records().forEach(json.enabled() ? records::add : this::print);
            left -= page.records().size();
            next = page.next();
        }
        if (json.enabled()) {
            console.printJson(new DlqRecordPage(topic, records, next));
        } else if (next != null) {
            console.printlnAndFlush("There may be more records. Increase --limit to see them.");
        }
        return ExitCode.OK;
    }

    private DlqRecordPage fetch(DlqOffset from, int count) throws InterruptedException {
        String query = "?limit=" + count + "&partition=" + from.partition() + "&offset=" + from.offset()
                + filter.map(text -> "&filter=" + BrokerHttpClient.urlEncode(text))
                        .orElse("");
        return http.node().get(HttpOption.path(topic, "/records" + query), DlqRecordPage.class);
    }

    private void print(DlqRecord record) {
        DlqRecord.Source source = record.source();
        console.println(record.partition() + ":" + record.offset() + "  group " + record.group() + ", " + source.topic()
                + "-" + source.partition() + " at offset " + source.offset());
        console.println("    " + record.message() + (record.error().isEmpty() ? "" : " " + record.error()));
        console.println("    " + text(record.key()) + " = " + text(record.value()));
    }

    private static String text(DlqRecord.@Nullable Payload payload) {
        return payload == null ? "null" : payload.text() + (payload.truncated() ? "…" : "");
    }
}
