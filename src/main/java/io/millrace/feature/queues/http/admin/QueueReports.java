package io.millrace.feature.queues.http.admin;

import io.millrace.common.config.group.ShareConfig;
import io.millrace.common.text.Amounts;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.queues.http.queue.QueueCountsResource;
import io.millrace.feature.queues.service.QueueConfigs;
import io.millrace.feature.queues.service.QueueService;
import io.millrace.http.AsyncLoop;
import io.millrace.http.CallerPermissions;
import io.millrace.http.Page;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Lists and describes queues, with the number of their jobs. Immutable. */
public record QueueReports(BrokerServices services, QueueGroups groups, QueueCountsResource counts) {
    private static final int MAX_CONCURRENT_COUNTS = 16;

    /** One topic of a queue. */
    private record Source(String name, TopicRegistration topic) {}

    /** Returns a sentence for each topic of a queue in which a deletion would abandon jobs. */
    Future<List<String>> unfinishedJobs(String name, CallerPermissions caller) {
        return groups.findGroup(name)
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

    Future<QueueList> list(Page page, CallerPermissions caller) {
        return groups.shareGroups().compose(found -> {
            Map<String, List<String>> topicsByName = new TreeMap<>();
            services.cluster().image().topicsByName().values().stream()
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
        return groups.findGroup(name).compose(group -> {
            List<Source> entries = entries(name, group.topics(), caller).toList();
            if (entries.isEmpty()) {
                throw new RequestRejectedException(Problems.of(QueueService.notFound(name)));
            }
            ShareConfig config = new QueueConfigs(services.configs())
                    .effective(QueueConfigs.storedIn(services.cluster().image(), name));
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
        ClusterImage image = services.cluster().image();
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
}
