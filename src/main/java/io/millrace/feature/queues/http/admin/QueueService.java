package io.millrace.feature.queues.http.admin;

import io.millrace.common.Clock;
import io.millrace.common.config.group.ShareConfig;
import io.millrace.common.text.Amounts;
import io.millrace.feature.HttpContext;
import io.millrace.feature.QueueRegistry;
import io.millrace.feature.queues.http.admin.QueueGroups.Group;
import io.millrace.feature.queues.http.queue.QueueCountsResource;
import io.millrace.http.AsyncLoop;
import io.millrace.http.CallerPermissions;
import io.millrace.http.Page;
import io.millrace.http.PlanId;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Decision;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Manages queues for the HTTP API, and so for the commands and the console, and for resource files. Thread-safe because it has no mutable state. */
public final class QueueService implements QueueRegistry {
    private static final int MAX_CONCURRENT_COUNTS = 16;

    private final HttpContext http;
    private final QueueConfigs configs;
    private final QueueGroups groups;
    private final QueueCountsResource counts;
    private final QueueStart start;

    /** One topic of a queue. */
    private record Source(String name, TopicRegistration topic) {}

    public QueueService(Vertx vertx, Clock clock, HttpContext http, QueueCountsResource counts, QueueStart start) {
        this.http = http;
        this.configs = new QueueConfigs(http.services().configs());
        this.groups = new QueueGroups(vertx, clock, http);
        this.counts = counts;
        this.start = start;
    }

    static RequestRejectedException notFound(String name) {
        return new RequestRejectedException(
                ProblemCode.GROUP_NOT_FOUND, "Queue '" + name + "' does not exist. See 'millrace queue list'.");
    }

    /** If another request has just created the topic, the second attempt finds it. */
    Future<QueuePlan> create(String name, QueueRequest request, CallerPermissions caller, boolean dryRun) {
        Supplier<Future<QueuePlan>> attempt = () -> groups.find(name)
                .compose(group -> latestImage()
                        .compose(image -> new QueueCreation(http, configs, groups, name, request, caller)
                                .run(image, group, dryRun)));
        return attempt.get()
                .recover(failure -> failure instanceof RequestRejectedException rejected
                                && rejected.problem().code() == ProblemCode.TOPIC_EXISTS
                        ? attempt.get()
                        : Future.failedFuture(failure))
                .compose(plan ->
                        dryRun ? Future.succeededFuture(plan) : start(name).map(plan));
    }

    /** An existing queue can consume topics with other names only. Its workers have started it there. */
    private Future<Void> start(String name) {
        return topicsOf(name)
                .compose(topics -> latestImage()
                        .compose(image -> image.topic(name)
                                .filter(topic -> topics.contains(name))
                                .map(start::start)
                                .orElseGet(Future::succeededFuture)));
    }

    @Override
    public Future<QueueRegistry.Deletion> delete(
            String name, boolean keepTopic, CallerPermissions caller, boolean dryRun) {
        return delete(name, keepTopic, caller, dryRun, PlanId::of);
    }

    Future<QueueRegistry.Deletion> delete(
            String name,
            boolean keepTopic,
            CallerPermissions caller,
            boolean dryRun,
            Function<List<Object>, String> identify) {
        return groups.find(name)
                .compose(group -> latestImage()
                        .compose(image -> new QueueDeletion(http, configs, groups, image, group, caller)
                                .run(keepTopic, dryRun, identify)));
    }

    /** Returns a sentence for each topic of a queue in which a deletion would abandon jobs. */
    Future<List<String>> unfinishedJobs(String name, CallerPermissions caller) {
        return groups.find(name)
                .compose(
                        group -> summaries(entries(name, group.topics(), caller).toList()))
                .map(topics -> topics.stream()
                        .flatMap(topic -> unfinishedJobs(topic).stream())
                        .toList());
    }

    private static Optional<String> unfinishedJobs(QueueSummary summary) {
        QueueCountsResource.JobCounts jobs = summary.jobs();
        if (jobs == null) {
            return Optional.of("The number of unfinished jobs in topic " + summary.topic() + " is unknown.");
        }
        // The waiting jobs can include what a view leaves out.
        long unfinished = jobs.waiting() + jobs.locked() + jobs.delayed();
        return unfinished == 0
                ? Optional.empty()
                : Optional.of("Up to " + Amounts.count(unfinished, "unfinished job") + " in topic " + summary.topic()
                        + " will not be delivered.");
    }

    /** This broker's own image may lack a change that another broker has just confirmed. */
    private Future<ClusterImage> latestImage() {
        return http.services()
                .metadata()
                .submit(state -> new Decision<>(List.of(), state.image()))
                .map(Problems::valueOf);
    }

    Future<QueueList> list(Page page, CallerPermissions caller) {
        return groups.shareGroups().compose(found -> {
            Map<String, List<String>> topicsByName = new TreeMap<>();
            http.services().cluster().image().topicsByName().values().stream()
                    .filter(QueueConfigs::isOwnTopic)
                    .forEach(topic -> topicsByName.put(topic.name(), List.of()));
            found.results().forEach(group -> topicsByName.put(group.name(), group.topics()));
            List<Source> entries = topicsByName.entrySet().stream()
                    .filter(queue -> page.matches(queue.getKey()) && caller.canSee(ResourceKind.GROUP, queue.getKey()))
                    .flatMap(queue -> entries(queue.getKey(), queue.getValue(), caller))
                    .toList();
            return summaries(page.of(entries))
                    .map(queues -> new QueueList(page.in(entries), queues, found.unresponsive()));
        });
    }

    Future<QueueDescription> describe(String name, CallerPermissions caller) {
        return groups.find(name).compose(group -> {
            List<Source> entries = entries(name, group.topics(), caller).toList();
            if (entries.isEmpty()) {
                throw notFound(name);
            }
            ShareConfig config = configs.effective(
                    QueueConfigs.storedIn(http.services().cluster().image(), name));
            QueueDescription.Policy policy = new QueueDescription.Policy(
                    config.maxDeliveries(),
                    config.backoffMs(),
                    config.backoffMaxMs(),
                    config.lockMs(),
                    config.readCommitted(),
                    config.orderedByKey(),
                    config.deadLetters().isEnabled());
            boolean seesConfigs = caller.has(RoutePermission.onGroup(Operation.DESCRIBE_CONFIGS, name));
            return summaries(entries).map(topics -> new QueueDescription(name, seesConfigs ? policy : null, topics));
        });
    }

    /** A queue whose creation was interrupted has its topic, but no group yet. */
    private Stream<Source> entries(String name, List<String> consumed, CallerPermissions caller) {
        ClusterImage image = http.services().cluster().image();
        Stream<TopicRegistration> topics = consumed.isEmpty()
                ? image.topic(name).filter(QueueConfigs::isOwnTopic).stream()
                : consumed.stream().flatMap(topic -> image.topic(topic).stream());
        return topics.filter(topic -> caller.canSeeTopic(topic.name())).map(topic -> new Source(name, topic));
    }

    private Future<List<QueueSummary>> summaries(List<Source> entries) {
        List<Future<QueueSummary>> started = new ArrayList<>();
        return AsyncLoop.inBatches(entries, MAX_CONCURRENT_COUNTS, entry -> {
                    Future<QueueSummary> summary = summary(entry);
                    started.add(summary);
                    return summary;
                })
                .map(done -> started.stream().map(Future::result).toList());
    }

    /** An unavailable partition hides only the counts of its own queue. */
    private Future<QueueSummary> summary(Source entry) {
        String topic = entry.topic().name();
        boolean held = QueueConfigs.holders(entry.topic()).contains(entry.name());
        return counts.count(entry.name(), entry.topic())
                .map(found -> new QueueSummary(
                        entry.name(), topic, held, found.counts(), found.oldestJobAgeMs(), found.limits()))
                .recover(failure -> failure instanceof RequestRejectedException rejected
                        ? Future.succeededFuture(new QueueSummary(
                                entry.name(),
                                topic,
                                held,
                                null,
                                null,
                                List.of(rejected.problem().detail())))
                        : Future.failedFuture(failure));
    }

    @Override
    public Map<String, String> topicConfigs(String name) {
        return QueueConfigs.ofTopic(name);
    }

    @Override
    public Optional<String> settingsError(QueueRegistry.Settings settings) {
        return configs.errorOf(settings);
    }

    @Override
    public Map<String, String> groupConfigs(QueueRegistry.Settings settings, Map<String, String> current) {
        return configs.ofGroup(settings, current);
    }

    @Override
    public boolean isOwnTopic(TopicRegistration topic) {
        return QueueConfigs.isOwnTopic(topic);
    }

    @Override
    public String automaticDlq(String name) {
        return configs.automaticDlq(name);
    }

    @Override
    public Future<List<String>> topicsOf(String name) {
        return groups.find(name).map(Group::topics);
    }

    @Override
    public Future<Void> createGroup(String name) {
        return latestImage()
                .compose(image -> image.topic(name).isPresent()
                                && !QueueConfigs.storedIn(image, name).isEmpty()
                        ? groups.create(name).compose(created -> start(name))
                        : Future.failedFuture(new RequestRejectedException(
                                ProblemCode.ILLEGAL_STATE, "Its topic or its group configs could not be created.")));
    }
}
