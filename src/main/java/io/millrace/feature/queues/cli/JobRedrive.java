package io.millrace.feature.queues.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.terminal.DisplayFormat;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Gatherers;

/** Has the broker plan a redrive of failed jobs, and then sends each job only where its plan has shown. Confined to its command. */
final class JobRedrive {
    private static final int MAX_PER_REQUEST = 500;

    private final BrokerHttpClient broker;
    private final String path;
    private final List<String> failures;
    private final List<Batch> batches = new ArrayList<>();
    private final Set<String> otherGroups = new TreeSet<>();

    private record Batch(JsonArray ids, boolean inPlace, String planId) {}

    /** @param failures receives the reasons why jobs stay failed */
    JobRedrive(BrokerHttpClient broker, String queuePath, List<String> failures) {
        this.broker = broker;
        this.path = queuePath + "/redrive";
        this.failures = failures;
    }

    void plan(List<String> ids) throws InterruptedException {
        for (List<String> some :
                ids.stream().gather(Gatherers.windowFixed(MAX_PER_REQUEST)).toList()) {
            JsonObject plan = send(path + "?dry_run=true", JsonObject.of("ids", new JsonArray(some)))
                    .getJsonObject("plan");
            batches.add(new Batch(plan.getJsonArray("in_place"), true, plan.getString("plan_id")));
            batches.add(new Batch(plan.getJsonArray("copies"), false, plan.getString("plan_id")));
            plan.getJsonArray("read_by").forEach(group -> otherGroups.add(String.valueOf(group)));
        }
        batches.removeIf(batch -> batch.ids().isEmpty());
    }

    long jobs() {
        return batches.stream().mapToLong(batch -> batch.ids().size()).sum();
    }

    boolean affectsOtherGroups() {
        return !otherGroups.isEmpty();
    }

    Optional<String> copyWarning() {
        long copies = batches.stream()
                .filter(batch -> !batch.inPlace())
                .mapToLong(batch -> batch.ids().size())
                .sum();
        return copies == 0
                ? Optional.empty()
                : Optional.of("Retention has deleted " + DisplayFormat.count(copies, "job")
                        + ". Each is appended to the topic as a copy, which every group receives"
                        + (affectsOtherGroups()
                                ? ", including " + DisplayFormat.names(List.copyOf(otherGroups)) + "."
                                : "."));
    }

    /** Returns the number of redriven jobs. */
    long execute() throws InterruptedException {
        long redriven = 0;
        for (Batch batch : batches) {
            redriven += send(
                            BrokerHttpClient.planned(path, batch.planId()),
                            JsonObject.of("ids", batch.ids(), "in_place_only", batch.inPlace()))
                    .getLong("redriven");
        }
        return redriven;
    }

    private JsonObject send(String target, JsonObject body) throws InterruptedException {
        JsonObject result = broker.post(target, body);
        result.getJsonArray("failures").forEach(failure -> failures.add(String.valueOf(failure)));
        if (!result.getBoolean("complete")) {
            failures.add("The redrive is incomplete. Repeat the command for the remaining jobs.");
        }
        return result;
    }
}
