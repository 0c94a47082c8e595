package io.millrace.cli.records.consume;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.records.produce.SendWindow;
import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.security.own.GeneratedSecrets;
import io.millrace.testkit.Await;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.ManualClock;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProduceConsumeTest {
    private static @Nullable HttpNode started;
    private final long nowMs = System.currentTimeMillis();
    private CapturedConsole last = new CapturedConsole("");

    @BeforeAll
    static void start(@TempDir Path dir) throws IOException {
        started = HttpNode.start(dir);
        node().http().createTopic("any", 1);
    }

    @AfterAll
    static void stop() {
        node().close();
    }

    private static HttpNode node() {
        return Objects.requireNonNull(started);
    }

    private int run(String input, String commandLine) {
        last = new CapturedConsole(input);
        String kafka = commandLine.startsWith("schema") ? "" : " -b " + node().bootstrap();
        String http = commandLine.startsWith("topic")
                ? ""
                : " --http " + node().http().uri();
        return last.runner().run((commandLine + kafka + http).split(" ", -1));
    }

    private String output(String input, String commandLine) {
        assertThat(run(input, commandLine)).as(last.err()).isZero();
        return last.out();
    }

    private List<String> lines(String commandLine) {
        return output("", commandLine).lines().toList();
    }

    @Test
    void copiesEveryByteThroughTheRecordFormat() throws Exception {
        output("", "topic create source copy -p 2");
        List<String> texts = List.of(
                "",
                "null",
                "12",
                "\"quoted\"",
                "{\"a\": 1.50}",
                " [1]",
                "[1]\n",
                "{\n}",
                "{\r}",
                "{broken",
                "[1] [2]",
                "\uFEFF{}",
                "Zo\u00eb \uD83D\uDE00 \\ \u2028",
                "[\"\uD83D\uDE00\"]",
                "a\0b",
                "[".repeat(500) + "]".repeat(500));
        byte[] binary = {(byte) 0xff, 0, (byte) 0xc0};
        List<Header> headers = List.of(
                new RecordHeader("twice", binary),
                new RecordHeader("twice", null),
                new RecordHeader("", new byte[0]),
                new RecordHeader("\u00e9", "{}".getBytes(UTF_8)));
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", node().bootstrap()),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (String text : texts) {
                byte[] bytes = text.getBytes(UTF_8);
                producer.send(new ProducerRecord<>("source", 1, nowMs - text.length(), bytes, bytes))
                        .get();
            }
            producer.send(new ProducerRecord<>("source", 0, nowMs, binary, null, headers))
                    .get();
            producer.send(new ProducerRecord<>("source", 0, nowMs, null, binary))
                    .get();
        }

        output(output("", "consume source --records"), "produce copy --records");

        assertThat(lines("consume copy --json"))
                .hasSize(texts.size() + 2)
                .map(line -> line.replaceFirst("copy", "source"))
                .containsExactlyInAnyOrderElementsOf(lines("consume source --json"));
    }

    @ParameterizedTest
    @CsvSource({"lines, ''", "rows, ' --csv'"})
    void stopsAtARecordThatIsTooLargeForTheTopic(String topic, String options) {
        output("", "topic create " + topic + " -p 1");
        String input = (options.isEmpty() ? "" : "name\n") + "a\n" + "x".repeat(2_000_000) + "\nb\n";

        assertThat(run(input, "produce " + topic + " --timeout 5" + options)).isEqualTo(ExitCode.FAILED);

        assertThat(last.err()).contains("larger than").doesNotContain("timed out");
        assertThat(lines("consume " + topic)).hasSize(1);
    }

    @Test
    void continuesWithoutGapsOrDuplicatesAfterAPartitionHasRejectedRecords() {
        output("", "topic create resumed -p 3 -c cleanup.policy=compact");
        List<String> numbers =
                IntStream.range(0, 3_000).mapToObj(Integer::toString).toList();
        String input =
                numbers.stream().map(number -> number + ":" + number + "\n").collect(Collectors.joining());
        String produce = "produce resumed --key-separator : -X batch.size=200";
        assertThat(run(input.replace("\n1500:", "\nnone:"), produce + " --null-marker none"))
                .isEqualTo(ExitCode.FAILED);

        output(input, produce + " --lines " + last.err().replaceFirst("(?s).* --lines (\\S+) .*", "$1"));

        assertThat(lines("consume resumed")).containsExactlyInAnyOrderElementsOf(numbers);
    }

    @Test
    void producesAllRecordsUnderAQuotaThatDelaysThemBeyondTheTimeout() {
        output("", "topic create limited -p 1");
        String quota = "quota set --client-id limited producer_byte_rate=100KB -b " + node().bootstrap();
        assertThat(last.runner().run(quota.split(" "))).isZero();

        output(
                ("x".repeat(999) + "\n").repeat(2_200),
                "produce limited -X client.id=limited -X batch.size=100000 -X request.timeout.ms=4000 -X delivery.timeout.ms=5000");

        assertThat(last.out()).contains("2,200 records");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"value":1,"timestamp":1700000000000} | --records
            1700000000000                         | --csv --columns at --timestamp-column at
            1                                     | --timestamp 8d
            """)
    void stopsBeforeARecordThatIsPastTheRetention(String input, String options) {
        String topic = "old" + options.length();
        output("", "topic create " + topic + " -p 1");

        assertThat(run(input, "produce " + topic + " " + options)).isEqualTo(ExitCode.FAILED);

        assertThat(last.err()).contains("Line 1", "retention of " + topic, "Nothing was produced");
        assertThat(run(input, "produce " + topic + " --dry-run " + options)).isEqualTo(ExitCode.FAILED);
        assertThat(lines("consume " + topic)).isEmpty();
        assertThat(output(input, "produce " + topic + " --yes " + options)).contains("Produced 1 record");
        assertThat(last.err()).contains("Warning", "retention of " + topic);
    }

    @ParameterizedTest
    @CsvSource({"retention.ms=-1", "retention.ms=30d", "cleanup.policy=compact", "message.timestamp.type=LogAppendTime"
    })
    void producesAnOldRecordThatItsTopicKeeps(String config) {
        String topic = config.replace('=', '-');
        output("", "topic create " + topic + " -p 1 -c " + config);

        output("", "produce " + topic + " 1 --key k --timestamp 8d");

        assertThat(last.err()).isEmpty();
    }

    @Test
    void producesAValueThatStartsWithAnAtSignAsTyped(@TempDir Path dir) throws IOException {
        output("", "topic create typed-as-is -p 1");
        String file = "@" + Files.writeString(dir.resolve("job.json"), "{\"to\": \"ann\"}");

        output("", "produce typed-as-is " + file + " @@x ${sys:user.dir} \"quoted\" --key " + file);

        assertThat(lines("consume typed-as-is --print key"))
                .containsExactly(file + "\t" + file, file + "\t@@x", file + "\t${sys:user.dir}", file + "\t\"quoted\"");
    }

    @Test
    void doesNotClaimToProduceInvalidTextThatItRejects(@TempDir Path dir) throws IOException {
        Path file = Files.write(dir.resolve("latin"), new byte[] {'"', (byte) 0xe9, '"'});

        assertThat(run("", "produce any --records --file " + file)).isEqualTo(ExitCode.FAILED);
        assertThat(last.err()).contains("not valid UTF-8").doesNotContain("produced unchanged");
    }

    @Test
    void printsTheRecordFormatOfTheApi() {
        output("", "topic create format -p 1");
        String fields = "\"timestamp\":" + nowMs
                + ",\"key\":\"c1\",\"value\":{\"total\":19.90},\"headers\":{\"region\":\"eu\"}}";
        output("\uFEFF{" + fields + "\r\n\r\n", "produce format --records");

        assertThat(lines("consume format --records"))
                .containsExactly("{\"topic\":\"format\",\"partition\":0,\"offset\":0," + fields);
    }

    @Test
    @RequiresFeature("schemas")
    void decodesAndEncodesValuesInTheRecordFormat(@TempDir Path dir) throws IOException {
        output("", "topic create typed -p 1");
        output(
                "",
                "schema register typed-value " + Files.writeString(dir.resolve("value.avsc"), "{\"type\":\"string\"}"));
        output("{\"key\":\"k\",\"value\":\"text\"}", "produce typed --records --encode");

        output(output("", "consume typed --records --decode"), "produce typed --records --encode");

        assertThat(lines("consume typed --decode --print key")).containsExactly("k\t\"text\"", "k\t\"text\"");
        assertThat(new JsonObject(lines("consume typed --records").get(1)).fieldNames())
                .contains("value_base64");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            text                                  | not valid JSON
            {"key":"k"}                           | no 'value'
            {"value":1,"valeu":2}                 | valeu
            {"value":1} {"value":2}               | line 2
            {"value_base64":"?"}                  | base64
            {"value":1,"partition":1}             | --repartition
            {"value":1,"timestamp":1767225600}    | seconds
            """)
    void namesTheLineOfAnInvalidRecord(String line, String cause) {
        int exitCode = run("{\"value\":0}\n" + line, "produce any --records");

        assertThat(exitCode).isEqualTo(ExitCode.FAILED);
        assertThat(last.err()).contains("Line 2", cause, "were not produced");
    }

    @Test
    void dryRunWithAnInvalidRecordStatesThatNothingWasProduced() {
        int exitCode = run("{\"value\":0}\ntext", "produce any --records --dry-run");

        assertThat(exitCode).isEqualTo(ExitCode.FAILED);
        assertThat(last.err()).contains("Line 2", "Nothing was produced");
    }

    @Test
    void aDryRunChecksTheInputAndProducesNothing() {
        output("", "topic create dry -p 1");

        assertThat(output("a\nb\n", "produce dry --dry-run")).contains("2 records");
        assertThat(new JsonObject(output("", "produce dry a --dry-run --json")).getBoolean("dry_run"))
                .isTrue();
        assertThat(run("k:a\nb\n", "produce dry --dry-run --key-separator :")).isEqualTo(ExitCode.FAILED);
        assertThat(last.err()).contains("Line 2");
        assertThat(run("a", "produce missing --dry-run")).isEqualTo(ExitCode.FAILED);
        assertThat(lines("consume dry")).isEmpty();
    }

    @Test
    void ignoresThePartitionsOfTheInputOnRequest() {
        assertThat(output("{\"value\":1,\"partition\":9}", "produce any --records --repartition"))
                .contains("1 record");
    }

    @Test
    void stopsBeforeAnOffsetAndSelectsTimesThatAreOutOfOrder() {
        output("", "topic create times -p 1");
        for (int ageMs : List.of(30, 0, 20, 10)) {
            output("", "produce times " + ageMs + " --timestamp " + (nowMs - ageMs));
        }

        assertThat(lines("consume times --until 2")).containsExactly("30", "0");
        assertThat(lines("consume times --from 3 --until 99")).containsExactly("10");
        assertThat(lines("consume times --until 0")).isEmpty();
        assertThat(lines("consume times --until @" + (nowMs - 10))).containsExactly("30", "20");
        assertThat(lines("consume times --from @" + (nowMs - 20) + " --until @" + nowMs))
                .containsExactly("20", "10");
        assertThat(lines("consume times --until 1d")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "consume any --from 5 --until 4, --until",
        "consume any --from 1h --until 2h, --until",
        "consume any --until soon, --until",
        "consume any --until 1 --group g, --group",
        "consume any --records --read-uncommitted, --records",
        "produce any --records --key k, --key",
        "produce any --repartition, --records"
    })
    void rejectsOptionsThatContradictEachOther(String commandLine, String option) {
        assertThat(run("", commandLine)).isEqualTo(ExitCode.USAGE);
        assertThat(last.err()).contains(option);
    }

    @ParameterizedTest
    @CsvSource({"wide, 1048588", "narrow, 20000"})
    void keepsTheOrderOfManyRecordsWhateverTheBatchLimitOfTheTopic(String topic, int maxBatchBytes) {
        output("", "topic create " + topic + " -p 1 -c max.message.bytes=" + maxBatchBytes);
        List<String> values = IntStream.range(0, 2 * SendWindow.MAX_RECORDS)
                .mapToObj(Integer::toString)
                .toList();

        List<String> rejected = rejectedBatches();

        output(String.join("\n", values), "produce " + topic);

        assertThat(lines("consume " + topic)).isEqualTo(values);
        assertThat(rejectedBatches()).isEqualTo(rejected);
    }

    private static List<String> rejectedBatches() {
        return node().http()
                .get("/metrics")
                .body()
                .lines()
                .filter(line -> line.contains("MESSAGE_TOO_LARGE"))
                .toList();
    }

    @Test
    void limitsAPollByTheSizeOfItsDecompressedRecords() {
        output("", "topic create large");
        String value = "x".repeat(500_000);
        String input =
                IntStream.range(0, 40).mapToObj(index -> index + value + "\n").collect(Collectors.joining());
        output(input, "produce large -X compression.type=zstd");

        try (var consumer =
                new BoundedConsumer(Map.of("bootstrap.servers", node().bootstrap(), "auto.offset.reset", "earliest"))) {
            consumer.assign(List.of(new TopicPartition("large", 0)));
            List<Long> offsets = new ArrayList<>();
            while (offsets.size() < 40) {
                var records = RecordPolls.poll(consumer);
                assertThat(records.count()).isLessThanOrEqualTo(9);
                records.forEach(record -> offsets.add(record.offset()));
            }
            assertThat(offsets).isEqualTo(LongStream.range(0, 40).boxed().toList());
        }
        for (String options : List.of("", " --read-uncommitted", " --group large")) {
            assertThat(output("", "consume large" + options).equals(input))
                    .as(options)
                    .isTrue();
        }
    }

    @Test
    void keepsTheOrderAndTheLimitOverManyPolls() {
        output("", "topic create long");
        List<String> values =
                IntStream.range(0, 30_000).mapToObj(Integer::toString).toList();
        output(String.join("\n", values), "produce long");

        assertThat(lines("consume long")).isEqualTo(values);
        assertThat(lines("consume long -n 12345")).isEqualTo(values.subList(0, 12_345));
        assertThat(lines("consume long -n 6000 --filter value>=20000")).isEqualTo(values.subList(20_000, 26_000));
        assertThat(lines("consume long --follow --from beginning -n 30000")).isEqualTo(values);
    }

    @ParameterizedTest
    @CsvSource({
        "finite, 50, ''",
        "uncommitted, 50, ' --read-uncommitted'",
        "followed, 50, ' --follow --from beginning -n 50'",
        "shorter, 1, ' --follow --from beginning -n 50'",
        "grouped, 50, ' --group grouped'",
        "member, 50, ' --group member --follow -n 50 -X group.protocol=consumer'"
    })
    void failsIfTheTopicIsCreatedAgainDuringTheRead(String topic, int newRecords, String options) {
        String padding = "x".repeat(100_000) + "\n";
        output("", "topic create " + topic + " -p 1");
        output(("old" + padding).repeat(50), "produce " + topic);
        CapturedConsole reader = new CapturedConsole("", () -> {
            output("", "topic delete " + topic + " --yes");
            output("", "topic create " + topic + " -p 1");
            output(("new" + padding).repeat(newRecords), "produce " + topic);
        });

        int exitCode = reader.runner().run(("consume " + topic + options + " -b " + node().bootstrap()).split(" ", -1));

        assertThat(exitCode).isEqualTo(ExitCode.FAILED);
        assertThat(reader.err()).contains("Topic " + topic + " was deleted and created again during the read");
        assertThat(reader.out().contains("new")).isFalse();
        if (options.contains("--group")) {
            assertThat(lines("consume " + topic + " --group " + topic).size()).isEqualTo(newRecords);
        }
    }

    @Test
    void followsAddedPartitionsFromTheirBeginning() {
        output("", "topic create growing -p 1");
        output("a\nb", "produce growing");
        CapturedConsole reader = new CapturedConsole("", () -> {
            output("", "topic alter growing --partitions 2 --yes");
            output("c\nd", "produce growing --partition 1");
        });
        String command = "consume growing --follow --tail 1 -n 3 -X metadata.max.age.ms=100 -b " + node().bootstrap();

        assertThat(reader.runner().run(command.split(" ", -1))).as(reader.err()).isZero();

        assertThat(reader.out().lines()).containsExactly("b", "c", "d");
    }

    @Test
    void aSlowReaderDoesNotCountAsASilentBroker() {
        output("", "topic create slow -p 1");
        output("first", "produce slow");
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", node().bootstrap(), "transactional.id", "slow"),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            var _ = producer.send(new ProducerRecord<>("slow", new byte[1]));
            producer.flush();
            producer.abortTransaction();
        }
        output("last", "produce slow");
        Await.until("the transaction has ended", () -> lines("consume slow").contains("last"));
        ManualClock clock = new ManualClock(nowMs);
        CapturedConsole reader = new CapturedConsole("", () -> clock.advanceMs(3_600_000));
        // A rack turns the bulk reader off. Each fetch has one batch, so the aborted one makes a poll empty.
        String command = "consume slow -X client.rack=a -X max.partition.fetch.bytes=1 -b " + node().bootstrap();

        int exitCode = reader.runner(clock).run(command.split(" ", -1));

        assertThat(exitCode).as(reader.err()).isZero();
        assertThat(reader.out().lines()).containsExactly("first", "last");
    }

    @Test
    void failsIfTheBrokersRejectTheLoginOfTheTopicCheck(@TempDir Path keys, @TempDir Path data) throws IOException {
        GeneratedSecrets secrets = new GeneratedSecrets(keys);
        secrets.createShared(secrets, "127.0.0.1:1", Instant.now());
        try (HttpNode broker = HttpNode.start(
                data, "listeners", "SASL_PLAINTEXT://127.0.0.1:0", "security.secrets.dir", keys.toString())) {
            String login = " -X security.protocol=SASL_PLAINTEXT --command-config " + secrets.clientConfigFile()
                    + " -b " + broker.bootstrap().split(" ", -1)[0];
            Consumer<String> succeed = command -> {
                CapturedConsole console = new CapturedConsole("a");
                assertThat(console.runner().run((command + login).split(" ", -1)))
                        .as(console::err)
                        .isZero();
            };
            succeed.accept("topic create guarded -p 1");
            succeed.accept("produce guarded");
            CapturedConsole reader = new CapturedConsole("", () -> succeed.accept("user password admin"));

            // This read ends with a check of its topic.
            int exitCode = reader.runner().run(("consume guarded --read-uncommitted -n 1" + login).split(" ", -1));

            assertThat(exitCode).isNotZero();
            assertThat(reader.err()).containsIgnoringCase("authentication");
        }
    }

    @ParameterizedTest
    @CsvSource({"gone, ' --follow --from beginning'", "left, ' --group left'"})
    void failsIfTheTopicIsDeletedDuringTheRead(String topic, String options) {
        output("", "topic create " + topic + " -p 1");
        output("a", "produce " + topic);
        CapturedConsole reader = new CapturedConsole("", () -> output("", "topic delete " + topic + " --yes"));

        int exitCode = reader.runner().run(("consume " + topic + options + " -b " + node().bootstrap()).split(" ", -1));

        assertThat(exitCode).isEqualTo(ExitCode.FAILED);
        assertThat(reader.err()).contains("Topic " + topic + " was deleted during the read");
    }

    @Test
    @Tag("slow")
    void waitsForAQuotaLongerThanItsTimeout() {
        List<String> values = IntStream.range(0, 2)
                .mapToObj(index -> index + "x".repeat(700_000))
                .toList();
        output("", "topic create throttled -p 1");
        output(String.join("\n", values), "produce throttled");
        String quota = "quota set --client-id slow consumer_byte_rate=80000 -b " + node().bootstrap();
        assertThat(last.runner().run(quota.split(" ", -1))).as(last.err()).isZero();

        assertThat(lines("consume throttled --timeout 4 -X client.id=slow").equals(values))
                .isTrue();
    }
}
