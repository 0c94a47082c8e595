package io.millrace.cli.csv;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProduceCsvTest {
    private static @Nullable HttpNode started;
    private CapturedConsole last = new CapturedConsole("");

    @BeforeAll
    static void start(@TempDir Path dir) throws IOException {
        started = HttpNode.start(dir);
    }

    @AfterAll
    static void stop() {
        node().close();
    }

    private static HttpNode node() {
        return Objects.requireNonNull(started);
    }

    private int run(String input, String commandLine, String... more) {
        last = new CapturedConsole(input);
        String all = commandLine + " -b " + node().bootstrap() + " --http "
                + node().http().uri();
        return last.runner()
                .run(Stream.concat(Arrays.stream(all.split(" ")), Arrays.stream(more))
                        .toArray(String[]::new));
    }

    private List<String> consume(String arguments) {
        assertThat(run("", "consume " + arguments)).as(last.err()).isZero();
        return last.out().lines().toList();
    }

    @Test
    void takesKeyPartitionTimestampAndHeadersFromColumns(@TempDir Path dir) throws IOException {
        node().http().createTopic("parts", 2);
        LocalDate yesterday = LocalDate.now(ZoneOffset.UTC).minusDays(1); // Neither in the future nor expired.
        Path file = Files.writeString(
                dir.resolve("in.csv"),
                "id\tp\tat\tfrom\r\n007\t1\t" + yesterday + " 01:00\tZo\u00eb\r\n",
                StandardCharsets.UTF_16);

        int exitCode = run(
                "",
                "produce parts --csv --key-column id --partition-column p --omit-column p --omit-column at"
                        + " --timestamp-column at --time-zone +01:00 --header-column from",
                "--file=" + file);

        assertThat(exitCode).as(last.err()).isZero();
        JsonObject record = new JsonObject(consume("parts --json").get(0));
        assertThat(record.getValue("key")).isEqualTo("007");
        assertThat(record.getValue("partition")).isEqualTo(1);
        assertThat(record.getValue("timestamp")).isEqualTo(yesterday.toEpochDay() * 86_400_000);
        assertThat(record.getValue("headers").toString()).contains("from", "Zo\u00eb");
        assertThat(consume("parts")).containsExactly("{\"id\":\"007\",\"from\":\"Zo\u00eb\"}");
    }

    @Test
    void producesNothingFromAFileWithAnInvalidRow(@TempDir Path dir) throws IOException {
        node().http().createTopic("checked", 1);
        Path file = Files.writeString(dir.resolve("in.csv"), "a,b\n1,2\n3\n");

        int exitCode = run("", "produce checked --csv", "--file=" + file);

        assertThat(exitCode).isEqualTo(ExitCode.FAILED);
        assertThat(last.err()).contains("Line 3", "Nothing was produced");
        assertThat(consume("checked")).isEmpty();
    }

    @Test
    void reportsWhatWasProducedFromStandardInput() {
        node().http().createTopic("piped", 1);

        int exitCode = run("a,b\n1,2\n3\n4,5\n", "produce piped --csv");

        assertThat(exitCode).isEqualTo(ExitCode.FAILED);
        assertThat(last.err()).contains("Line 3", "Produced 1 record", "--lines 3- ");
        assertThat(consume("piped")).containsExactly("{\"a\":\"1\",\"b\":\"2\"}");
    }

    @Test
    void continuesBehindAnInvalidRow() {
        node().http().createTopic("skipping", 1);
        String input = "a,b\n1,\"x\ny\"\n2\n3,\"p\nq\"\n";
        assertThat(run(input, "produce skipping --csv")).isEqualTo(ExitCode.FAILED);
        assertThat(last.err()).contains("Line 4", "Produced 1 record");

        assertThat(run(input, "produce skipping --csv --lines 5-"))
                .as(last.err())
                .isZero();

        assertThat(consume("skipping"))
                .containsExactly("{\"a\":\"1\",\"b\":\"x\\ny\"}", "{\"a\":\"3\",\"b\":\"p\\nq\"}");
    }

    @Test
    void listsTheRowsThatTheBrokerRejected() {
        node().http().createTopic("large", 2);

        int exitCode = run("p,v\n0,x\n1," + "x".repeat(2 << 20) + "\n", "produce large --csv --partition-column p");

        assertThat(exitCode).isEqualTo(ExitCode.FAILED);
        assertThat(last.err()).contains("Produced 1 record", "--lines 3- ");
        assertThat(consume("large")).hasSize(1);
    }

    @Test
    @RequiresFeature("schemas")
    void takesTheTypesFromTheSchema() {
        node().http().createTopic("typed", 1);
        String schema = "{'type':'record','name':'Order','fields':[{'name':'zip','type':'string'},"
                + "{'name':'n','type':'long'},{'name':'size','type':'int','default':5}]}";
        node().http()
                .post(
                        "/subjects/typed-value/versions",
                        new JsonObject()
                                .put("schema", schema.replace('\'', '"'))
                                .encode());

        int exitCode =
                run("id,zip,n,size\nk,01067,9007199254740993,\n", "produce typed --csv --encode --key-column id");

        assertThat(exitCode).as(last.err()).isZero();
        assertThat(consume("typed --decode --print key"))
                .containsExactly("k\t{\"zip\":\"01067\",\"n\":9007199254740993,\"size\":5}");
    }
}
