package io.millrace.feature.mirror.runtime;

import io.millrace.feature.mirror.compare.Difference;
import io.millrace.feature.mirror.compare.Difference.Check;
import io.millrace.feature.mirror.compare.Report;
import io.millrace.feature.mirror.runtime.OpenLinks.OpenLink;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.partition.HostedPartition;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Compares this cluster with the source of a link. Each broker compares the partitions that it leads and the groups
 * that it coordinates. The broker that received the request compares the metadata and checks that everything was
 * covered. Anything that could not be compared is reported as unknown. Thread-safe because a broker's work runs on one
 * context; futures complete on the caller's context.
 */
public final class MirrorVerifier {

    private final Vertx vertx;
    private final Context context;
    private final ClusterView cluster;
    private final OpenLinks open;
    private final LinkSyncTasks rounds;
    private final LedPartitions led;
    private final LocalGroups groups;
    private final RecordVerifier records;
    private final OffsetVerifier offsets;
    private final MetadataVerifier metadata;

    MirrorVerifier(
            MirrorService.Dependencies ports,
            OpenLinks open,
            LinkSyncTasks rounds,
            LedPartitions led,
            LocalGroups groups) {
        this.vertx = ports.vertx();
        this.context = vertx.getOrCreateContext();
        this.cluster = ports.cluster();
        this.open = open;
        this.rounds = rounds;
        this.led = led;
        this.groups = groups;
        this.records = new RecordVerifier(vertx, led, ports.clock());
        this.offsets = new OffsetVerifier(groups, rounds.offsets());
        this.metadata = new MetadataVerifier(cluster, ports.decisions().configSync());
    }

    /**
     * Verifies a link.
     *
     * @param allNodes runs {@link #verifyOnThisNode} on every broker, and adds up the reports
     */
    public Future<Report> verify(String link, VerifyScope scope, Supplier<Future<Report>> allNodes) {
        return open.source(link)
                .compose(source -> source.topics(name -> false)
                        .compose(reachable -> allNodes.get())
                        .compose(nodes -> metadata.verify(open.require(link).link(), source, scope)
                                .map(differences -> covered(
                                        link, scope, nodes.plus(Report.of(0, 0, included(scope, differences)))))))
                .otherwise(failure -> Report.EMPTY.plus(Difference.unknown(
                        Check.RECORDS, "Nothing could be compared. " + MirrorSourceException.messageOf(failure))));
    }

    private Report covered(String link, VerifyScope scope, Report report) {
        ClusterImage image = cluster.image();
        List<TopicRegistration> mirrored = scope.mirrored(image, link);
        int partitions = Stream.concat(mirrored.stream(), scope.promoted(image, link).stream())
                .mapToInt(topic -> topic.partitions().size())
                .sum();
        int offsetsPartitions = image.topic(InternalTopics.CONSUMER_OFFSETS)
                .map(topic -> topic.partitions().size())
                .orElse(-1);
        Report checked = report;
        if (report.partitions() != partitions) {
            checked = checked.plus(Difference.unknown(
                    Check.RECORDS,
                    "%s of %s partitions were compared. The others are new, or have no leader here."
                            .formatted(report.partitions(), partitions)));
        }
        if (!mirrored.isEmpty() && scope.includes(Check.OFFSETS) && report.offsetsPartitions() != offsetsPartitions) {
            checked = checked.plus(Difference.unknown(
                    Check.OFFSETS,
                    "Not every group has a coordinator here, so not all committed offsets were compared."));
        }
        return checked;
    }

    /** Compares the partitions that this broker leads and the groups that it coordinates. */
    public Future<Report> verifyOnThisNode(String link, VerifyScope scope) {
        Promise<Report> report = ((ContextInternal) vertx.getOrCreateContext()).promise();
        context.runOnContext(ignored -> open.source(link)
                .compose(source -> compare(open.require(link), source, scope))
                .onComplete(report));
        return report.future();
    }

    private Future<Report> compare(OpenLink link, MirrorSource source, VerifyScope scope) {
        ClusterImage image = cluster.image();
        String name = link.link().name();
        records.retain(image.mirrors().links().keySet());
        List<TopicRegistration> topics = scope.mirrored(image, name);
        List<HostedPartition> mirrored = led.of(topics);
        List<HostedPartition> promoted = led.of(scope.promoted(image, name));
        int offsetsPartitions = groups.ledPartitions();
        Supplier<Future<Void>> sync = () -> rounds.runNow(name, scope.cutOver());
        Future<List<Difference>> ofGroups =
                topics.isEmpty() || !(scope.includes(Check.OFFSETS) || scope.includes(Check.GROUPS))
                        ? sync.get().map(List.of())
                        : orUnknown(
                                scope.includes(Check.OFFSETS) ? Check.OFFSETS : Check.GROUPS,
                                offsets.verify(link.link(), source, scope, sync));
        return all(List.of(
                        ofGroups,
                        mirrored.isEmpty()
                                ? none()
                                : orUnknown(Check.RECORDS, records.verify(link, source, mirrored, scope)),
                        promoted.isEmpty() ? none() : orUnknown(Check.RECORDS, checkUnmirrored(link, source, scope))))
                .map(differences ->
                        Report.of(mirrored.size() + promoted.size(), offsetsPartitions, included(scope, differences)));
    }

    private Future<List<Difference>> checkUnmirrored(OpenLink link, MirrorSource source, VerifyScope scope) {
        return rounds.checkUnmirrored(link, source).map(found -> {
            Stream<Difference> records = found.offsets().entrySet().stream()
                    .filter(entry -> scope.topics().matches(entry.getKey().topic()))
                    .map(entry -> Difference.different(
                            Check.RECORDS,
                            LinkHealth.describeUnmirrored(entry.getKey().toString(), entry.getValue())));
            Stream<Difference> transactions = found.openTransactions().stream()
                    .filter(partition -> scope.topics().matches(partition.topic()))
                    .map(
                            partition -> Difference.warning(
                                    Check.RECORDS,
                                    "A transaction was open in " + partition
                                            + " at the cut-over. It is aborted here, and its producer may still commit it at the source."));
            return Stream.concat(records, transactions).toList();
        });
    }

    private static List<Difference> included(VerifyScope scope, List<Difference> differences) {
        return differences.stream()
                .filter(difference -> scope.includes(difference.check()))
                .toList();
    }

    static Future<List<Difference>> none() {
        return Future.succeededFuture(List.of());
    }

    static Future<List<Difference>> orUnknown(Check check, Future<List<Difference>> comparison) {
        return comparison.otherwise(
                failure -> List.of(Difference.unknown(check, MirrorSourceException.messageOf(failure))));
    }

    static Future<List<Difference>> all(List<Future<List<Difference>>> comparisons) {
        return Future.all(comparisons)
                .map(done -> comparisons.stream()
                        .flatMap(comparison -> comparison.result().stream())
                        .toList());
    }
}
