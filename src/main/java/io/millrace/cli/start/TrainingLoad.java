package io.millrace.cli.start;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Traffic on the main paths, from which the JVM records method profiles in its AOT cache. A broker that has those profiles need not run
 * its hot methods with instrumentation, which halves their speed, while they wait for C2.
 *
 * <p>Each part has a fixed size, however slow the machine is. A method that got too few calls here would be compiled late in every broker.
 */
final class TrainingLoad {
    private static final int TIMEOUT_SECONDS = 120;
    private static final int WORKERS = 4;
    private static final int JOBS_PER_WORKER = 800;
    private static final long ORDER_BATCHES = 60;
    private static final int ORDERS_PER_BATCH = 500;
    private static final Pattern RECEIPT = Pattern.compile("\"receipt\":(\"[^\"]+\")");
    private static final String ORDER_SCHEMA = """
            {"type":"record","name":"Order","fields":[{"name":"total","type":"double"}]}""";

    @SuppressWarnings("InlineFormatString")
    private static final String ORDER = """
            {"value":{"order":%s,"paid":%s,"total":%s,"note":null,"items":[{"sku":"A-1"}],"delivery_address":"%s"},"headers":{%s}}""";

    private static final List<String> FILTERS = List.of(
            "value.delivery_address == 'High Street 2' && value.total >= 124", "value.order < 2 || value.note != null");

    private TrainingLoad() {}

    /** Returns the command lines that produce and consume single records and batches, with and without idempotence. */
    static List<String> kafkaCommands(String address) {
        String common = " --bootstrap-server " + address;
        String single = " --producers 4 --size 500 -X batch.size=1 -X linger.ms=0 -X max.request.size=1000";
        return List.of(
                "bench produce single --create 12 --records 5000 -X enable.idempotence=false" + single + common,
                "bench both single --records 5000" + single + common,
                "bench both batches --create 3 --records 100000 -X batch.size=32768" + common);
    }

    /** Returns the everyday commands, whose input files it writes to a directory. Those that need a feature are last. */
    static List<String[]> clientCommands(String kafkaAddress, String httpAddress, Path directory) throws IOException {
        Map<String, String> words = Map.of(
                "KAFKA", "--bootstrap-server=" + kafkaAddress,
                "HTTP", "--http=" + httpAddress,
                "JSON",
                        Files.writeString(directory.resolve("orders.jsonl"), "{\"total\":1.5}\n")
                                .toString(),
                "CSV",
                        Files.writeString(directory.resolve("orders.csv"), "total\n1.5\n")
                                .toString(),
                "SCHEMA",
                        Files.writeString(directory.resolve("order.avsc"), ORDER_SCHEMA)
                                .toString());
        return """
                topic create orders KAFKA
                topic list KAFKA
                topic describe orders --json KAFKA
                produce orders --file JSON KAFKA
                produce orders --csv --file CSV KAFKA
                consume orders --json KAFKA
                consume orders --records --group printers KAFKA
                group describe printers KAFKA
                group history printers HTTP
                schema register orders-value SCHEMA HTTP
                produce orders --encode --file JSON KAFKA HTTP
                consume orders --decode KAFKA HTTP
                """.lines().map(line -> Stream.of(line.split(" ", -1))
                .map(word -> words.getOrDefault(word, word))
                .toArray(String[]::new)).toList();
    }

    private static void postOrders(String address, String topic, String headers) throws IOException {
        String batch = IntStream.range(0, ORDERS_PER_BATCH)
                .mapToObj(order -> ORDER.formatted(
                        order,
                        order % 2 == 0,
                        order / 4.0,
                        order % 3 == 0 ? "Rue de l’Église 1" : "High Street 2",
                        headers))
                .collect(Collectors.joining(",", "{\"records\":[", "]}"));
        for (int count = 0; count < ORDER_BATCHES; count++) {
            post("http://" + address + "/api/v1/topics/" + topic + "/batch", batch);
        }
    }

    /** Posts JSON records, and searches them by their fields. The topic must exist. */
    static void runSearch(String address, String topic) throws IOException {
        postOrders(address, topic, "");
        for (String filter : FILTERS) {
            read(connect("http://" + address + "/topics/" + topic + "/search?from=offset:0&export=true&filter="
                    + URLEncoder.encode(filter, StandardCharsets.UTF_8)));
        }
    }

    /** Posts JSON records, and exports and streams them. The topic must be empty. */
    static void runExport(String address, String topic) throws IOException {
        postOrders(address, topic, "");
        for (int count = 0; count < 3; count++) {
            readOrders("http://" + address + "/topics/" + topic + "/search?export=true&from=offset:0");
            readOrders("http://" + address + "/api/v1/topics/" + topic + "/stream?from=earliest");
        }
    }

    /** Schedules jobs, rejects them in their queue, and redrives them. */
    static void runFailedJobs(String address, String schedule, String queue) throws IOException {
        postOrders(address, schedule, "\"deliver-after\":\"1ms\"");
        String base = "http://" + address + "/api/v1/topics/" + queue + "/queues/" + queue;
        for (long left = ORDER_BATCHES * ORDERS_PER_BATCH; left > 0; ) {
            List<String> receipts = RECEIPT.matcher(post(base + "/receive?max_records=500&wait_ms=20000", ""))
                    .results()
                    .map(receipt -> receipt.group(1))
                    .toList();
            if (receipts.isEmpty()) {
                throw new IOException(queue + " did not get " + left + " of its jobs");
            }
            post(base + "/reject", "{\"receipts\":[" + String.join(",", receipts) + "]}");
            left -= receipts.size();
        }
        post(base + "/redrive", "{\"all\":true}");
    }

    /** Stops after the last order, because a stream does not end. */
    private static void readOrders(String url) throws IOException {
        HttpURLConnection connection = connect(url);
        try (var lines =
                new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8))) {
            long orders = lines.lines()
                    .filter(line -> line.endsWith("}"))
                    .limit(ORDER_BATCHES * ORDERS_PER_BATCH)
                    .count();
            if (orders < ORDER_BATCHES * ORDERS_PER_BATCH) {
                throw new IOException(url + " returned only " + orders + " records");
            }
        } finally {
            connection.disconnect();
        }
    }

    /** Posts, receives and accepts jobs, one at a time. The topic must exist. */
    static void runHttpQueue(String address, String topic) throws InterruptedException, ExecutionException {
        String base = "http://" + address + "/api/v1/topics/" + topic;
        Callable<Integer> worker = () -> work(base);
        ExecutorService threads = Executors.newFixedThreadPool(WORKERS);
        try {
            for (Future<Integer> done : threads.invokeAll(Collections.nCopies(WORKERS, worker))) {
                done.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static int work(String topic) throws IOException {
        String queue = topic + "/queues/workers";
        String unaccepted = "";
        int jobs = 0;
        for (; jobs < JOBS_PER_WORKER; jobs++) {
            post(topic + "/records", "{\"job\":" + jobs + "}");
            Matcher receipt = RECEIPT.matcher(post(queue + "/receive?max_records=1&wait_ms=100", unaccepted));
            unaccepted = "";
            if (!receipt.find()) {
                continue;
            }
            if (jobs % 3 == 0) {
                unaccepted = "{\"accept\":[" + receipt.group(1) + "]}";
            } else {
                post(queue + "/accept", "{\"receipts\":[" + receipt.group(1) + "]}");
            }
        }
        return jobs;
    }

    private static String post(String url, String json) throws IOException {
        HttpURLConnection connection = connect(url);
        connection.setDoOutput(true);
        connection.setRequestProperty("Content-Type", "application/json");
        try (OutputStream body = connection.getOutputStream()) {
            body.write(json.getBytes(StandardCharsets.UTF_8));
        }
        return read(connection);
    }

    /** This client needs much less CPU time and compilation than {@code java.net.http}. */
    private static HttpURLConnection connect(String url) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
        connection.setReadTimeout(TIMEOUT_SECONDS * 1_000);
        connection.setRequestProperty("Accept", "*/*");
        return connection;
    }

    private static String read(HttpURLConnection connection) throws IOException {
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
