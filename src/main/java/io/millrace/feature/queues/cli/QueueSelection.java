package io.millrace.feature.queues.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.feature.queues.http.admin.QueueDescription;
import io.millrace.feature.queues.http.admin.QueueSummary;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that select the jobs of a queue. Confined to its command. */
final class QueueSelection {
    private static final int MAX_PAGE = 500;

    @Parameters(index = "0", paramLabel = "queue", description = "Name of the queue.")
    private String name = "";

    @Option(
            names = "--topic",
            paramLabel = "name",
            description = "The topic of the jobs. Needed only if the queue consumes several.")
    private Optional<String> topic = Optional.empty();

    String name() {
        return name;
    }

    /** Returns the queue's path in the application API. A misspelled name must not create a queue there. */
    String path(BrokerHttpClient broker) throws InterruptedException {
        return path(broker.get(QueueCommand.path(name), QueueDescription.class));
    }

    String path(QueueDescription queue) {
        List<String> topics = queue.topics().stream().map(QueueSummary::topic).toList();
        if (topic.map(given -> !topics.contains(given)).orElse(topics.size() > 1)) {
            throw CommandFailure.usage(
                    "Set --topic to a topic of queue " + name + ": " + DisplayFormat.names(topics) + ".");
        }
        return pathIn(topic.orElse(topics.get(0)));
    }

    /** Returns the path without a lookup, so the topic must be given unless it has the queue's name. */
    String assumedPath() {
        return pathIn(topic.orElse(name));
    }

    private String pathIn(String topicName) {
        return "/api/v1/topics/" + BrokerHttpClient.urlEncode(topicName) + "/queues/"
                + BrokerHttpClient.urlEncode(name);
    }

    /**
     * What a listing has left out.
     *
     * @param truncated whether it stopped at its limit
     * @param warnings why failed jobs may not be in the DLQ yet
     */
    record Omissions(boolean truncated, List<String> warnings) {}

    /** Passes the failed jobs to an action, oldest first, starting at an ID. */
    static Omissions forEachFailed(
            BrokerHttpClient broker, String path, String from, long limit, Consumer<JsonObject> action)
            throws InterruptedException {
        List<String> warnings = new ArrayList<>();
        String next = from;
        for (long left = limit; left > 0 && next != null; ) {
            JsonObject page = broker.withTimeout(QueueRedriveCommand.SCAN_TIMEOUT)
                    .get(path + "/failed?limit=" + Math.min(left, MAX_PAGE) + "&from="
                            + BrokerHttpClient.urlEncode(next));
            JsonArray jobs = page.getJsonArray("records");
            jobs.forEach(job -> action.accept((JsonObject) job));
            page.getJsonArray("warnings", new JsonArray()).forEach(warning -> warnings.add(String.valueOf(warning)));
            left -= jobs.size();
            next = page.getString("next");
        }
        return new Omissions(next != null, warnings);
    }
}
