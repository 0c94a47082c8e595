package io.millrace.feature.queues.model;

import io.millrace.feature.queues.model.Job.Moment;
import io.millrace.feature.queues.model.Job.State;
import io.millrace.feature.queues.model.QueueClient.Response;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** A queue and its model. Every method sends requests, and checks their responses against the jobs. Owned by one thread. */
final class ModeledQueue {
    /** How long after it was sent a receive whose response was lost can still lock jobs. */
    private static final long LOST_RECEIVE_MS = 15_000;

    private static final int MAX_RECEIPTS = 500;
    private static final int MAX_UNEXPLAINED_EMPTY_RESPONSES = 2;

    private final String name;
    private final String path;
    private final QueueConfig config;
    private final QueueClient client;
    private final Map<String, Job> jobs = new LinkedHashMap<>();
    private final Map<Job, String> receipts = new LinkedHashMap<>();
    private final List<Long> lostReceivesMs = new ArrayList<>();
    private int unexplainedEmptyResponses;
    private boolean exists;

    ModeledQueue(String name, QueueConfig config, QueueClient client) {
        this.name = name;
        this.path = "/api/v1/topics/" + name + "/queues/" + name;
        this.config = config;
        this.client = client;
    }

    int size() {
        return jobs.size();
    }

    void onProduced(int partition, long offset) {
        String id = partition + ":" + offset;
        jobs.put(id, new Job(id, config, pendingLostReceives()));
    }

    /** Returns the jobs that were received and not acknowledged. Their locks may have expired. */
    List<Job> held() {
        return List.copyOf(receipts.keySet());
    }

    /** Returns no jobs if there are none, or if a bound of the broker holds them back. */
    List<Job> receive(int maxRecords, int waitMs) {
        Moment sent = client.now();
        Response response = client.send("POST", receivePath(maxRecords, waitMs), "", this::onLostReceive);
        Moment now = client.now();
        if (now.era() != sent.era() || now.era() % 2 == 1) {
            onLostReceive(); // A leader can store a delivery, and fail before it responds to the broker that asked.
        }
        if (response.answer().status() == 429) {
            checkBound(response.answer().body(), now);
            return List.of();
        }
        List<Job> received = new ArrayList<>();
        for (JsonObject record : objects(response.requireSuccess().getJsonArray("records"))) {
            Job job = jobOf(record);
            job.onReceived(record.getInteger("delivery_count"), sent, now, pendingLostReceives());
            receipts.put(job, record.getString("receipt"));
            received.add(job);
            exists = true;
        }
        Violation.unless(received.size() <= maxRecords, "a response has too many jobs", received.size());
        boolean unexplained = received.isEmpty()
                && now.era() == sent.era()
                && now.era() % 2 == 0
                && certainly(State.WAITING, now) > 0;
        unexplainedEmptyResponses = unexplained ? unexplainedEmptyResponses + 1 : 0;
        Violation.unless(
                unexplainedEmptyResponses <= MAX_UNEXPLAINED_EMPTY_RESPONSES,
                "the queue looks empty although jobs are waiting",
                certainly(State.WAITING, now) + " waiting, " + certainly(State.DELAYED, now) + " delayed, "
                        + receipts.size() + " held");
        return unexplained ? receive(maxRecords, 2_000) : received;
    }

    private String receivePath(int maxRecords, int waitMs) {
        return path + "/receive?max_records=" + maxRecords + "&wait_ms=" + waitMs;
    }

    private void checkBound(String message, Moment now) {
        long locked = possibly(State.LOCKED, now);
        boolean explained = (message.contains("share.partition.max.record.locks") && locked >= config.maxLocks())
                || (message.contains("ranges of records") && jobs.size() >= 10_000 && locked > 0)
                || (message.contains("share.ordering") && config.orderedByKey())
                || message.contains("heap.shares.max.bytes");
        Violation.unless(explained, "a bound was reported that is not reached", message);
    }

    void loseReceive(int maxRecords, Duration disconnectAfter) {
        if (client.abandon(receivePath(maxRecords, 1_000), disconnectAfter)) {
            onLostReceive();
        }
    }

    private void onLostReceive() {
        Moment now = client.now();
        lostReceivesMs.add(now.ms());
        jobs.values().forEach(job -> job.onLostReceive(new Moment(now.ms() + LOST_RECEIVE_MS, now.era())));
    }

    private int pendingLostReceives() {
        lostReceivesMs.removeIf(ms -> ms + LOST_RECEIVE_MS < client.now().ms());
        return lostReceivesMs.size();
    }

    /** @param action accept, release, reject or extend */
    void acknowledge(String action, List<Job> chosen, long delayMs) {
        for (int from = 0; from < chosen.size(); from += MAX_RECEIPTS) {
            List<Job> batch = chosen.subList(from, Math.min(chosen.size(), from + MAX_RECEIPTS));
            JsonObject body =
                    JsonObject.of("receipts", batch.stream().map(receipts::get).toList());
            Moment sent = client.now();
            Response response =
                    client.post(path + "/" + action, action.equals("release") ? body.put("delay_ms", delayMs) : body);
            Moment now = client.now();
            JsonObject result =
                    response.answer().status() == 409 ? response.answer().json() : response.requireSuccess();
            JsonArray expired = result.getJsonArray("expired_receipts", new JsonArray());
            for (Job job : batch) {
                job.onAcknowledged(
                        action, delayMs, expired.contains(receipts.get(job)), response.repeated(), sent, now);
                if (!action.equals("extend")) {
                    receipts.remove(job);
                }
            }
        }
    }

    /** Returns the number of jobs that are neither done nor failed, or empty if the broker has no such route. */
    Optional<Long> checkCounts() {
        Response response = client.get(path);
        if (response.answer().status() == 404) {
            return Optional.empty();
        }
        JsonObject counts = response.requireSuccess();
        Moment now = client.now();
        long sum = 0;
        for (State state : State.values()) {
            long reported = counts.getLong(state.name().toLowerCase(Locale.ROOT));
            long least = certainly(state, now);
            long most = possibly(state, now);
            Violation.unless(
                    least <= reported && reported <= most,
                    "the count of " + state + " jobs is wrong",
                    least + " to " + most + " expected in " + counts);
            sum += reported;
        }
        Violation.unless(sum == jobs.size(), "the counts do not add up", jobs.size() + " jobs, but " + counts);
        long open = sum - counts.getLong("done") - counts.getLong("failed");
        Violation.unless(
                counts.getLong("waiting") > 0 || counts.getLong("oldest_waiting_age_ms") == 0,
                "no job is waiting, but one has an age",
                counts);
        return Optional.of(open);
    }

    /** Returns the IDs of the DLQ records of each job that the broker lists as failed. */
    Map<Job, List<String>> listFailed() {
        Map<Job, List<String>> failed = new HashMap<>();
        for (String query = "?limit=500"; exists && query != null; ) {
            Response response = client.get(path + "/failed" + query);
            if (response.answer().status() == 404) {
                break;
            }
            JsonObject page = response.requireSuccess();
            for (JsonObject record : objects(page.getJsonArray("records"))) {
                failed.computeIfAbsent(jobOf(record), job -> new ArrayList<>()).add(record.getString("id"));
            }
            query = page.getString("next") == null ? null : "?limit=500&from=" + page.getString("next");
        }
        return failed;
    }

    void redrive(int maxJobs) {
        Map<Job, List<String>> failed = listFailed();
        List<Job> chosen = failed.keySet().stream()
                .filter(job -> job.isOnly(State.FAILED, client.now()))
                .limit(maxJobs)
                .toList();
        if (!chosen.isEmpty()) {
            List<String> ids = chosen.stream()
                    .flatMap(job -> failed.getOrDefault(job, List.of()).stream())
                    .toList();
            JsonObject result =
                    client.post(path + "/redrive", JsonObject.of("ids", ids)).requireSuccess();
            chosen.forEach(job -> job.onRedriven(result.getInteger("redriven") == ids.size(), pendingLostReceives()));
        }
    }

    /** Ends all locks and delays, as an operator can. */
    void releaseAll() {
        jobs.values().forEach(Job::onReleasedByOperator);
        for (int partition = 0; partition < config.partitions(); partition++) {
            client.post(
                            "/admin/groups/" + name + "/shares/release",
                            JsonObject.of("topic", name, "partition", partition, "delayed", true))
                    .requireSuccess();
        }
    }

    /** Returns the jobs that are not done, and that the broker does not list as failed. */
    List<Job> unaccounted() {
        Set<Job> failed = listFailed().keySet();
        Moment now = client.now();
        return jobs.values().stream()
                .filter(job -> !job.states(now).contains(State.DONE)
                        && !(failed.contains(job) && job.states(now).contains(State.FAILED)))
                .toList();
    }

    private long certainly(State state, Moment now) {
        return jobs.values().stream().filter(job -> job.isOnly(state, now)).count();
    }

    private long possibly(State state, Moment now) {
        return jobs.values().stream()
                .filter(job -> job.states(now).contains(state))
                .count();
    }

    private Job jobOf(JsonObject record) {
        String id = record.getInteger("partition") + ":" + record.getLong("offset");
        return Optional.ofNullable(jobs.get(id)).orElseThrow(() -> new Violation("a job was never produced", id));
    }

    private static List<JsonObject> objects(JsonArray array) {
        return IntStream.range(0, array.size()).mapToObj(array::getJsonObject).toList();
    }
}
