package io.millrace.http.checklist;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.Operation.DESCRIBE_CONFIGS;

import io.millrace.common.Clock;
import io.millrace.http.ApiRequest;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.alert.AlertAggregator;
import io.millrace.http.alert.AlertReceivers;
import io.millrace.http.alert.ReceiverStatus;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.BrokerCall.None;
import io.millrace.http.cluster.Gathered;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.service.ConfigService;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;

/** Runs the production checklist on all brokers. Thread-safe because it has no mutable state. */
public final class ChecklistResource {
    private static final BrokerCall<None, List<BrokerFacts>> FACTS =
            BrokerCall.ofList("checklist facts", None.class, BrokerFacts.class);
    private static final BrokerCall<None, List<HostChecks.Time>> TIME =
            BrokerCall.ofList("checklist time", None.class, HostChecks.Time.class);

    /** The first two are about applications, like the alerts of groups. {@link ReplicaCheck} covers the third. */
    private static final Set<String> OMITTED_ALERTS = Set.of("missing_topic", "hot_partition", "single_replica_topics");

    private final ClusterView cluster;
    private final ConfigService configs;
    private final AlertAggregator alerts;
    private final AlertReceivers receivers;
    private final BrokerInspector inspector;
    private final ScatterGather brokers;
    private final Clock clock;

    public ChecklistResource(
            ClusterView cluster,
            ConfigService configs,
            AlertAggregator alerts,
            AlertReceivers receivers,
            BrokerInspector inspector,
            ScatterGather brokers,
            Clock clock) {
        this.cluster = cluster;
        this.configs = configs;
        this.alerts = alerts;
        this.receivers = receivers;
        this.inspector = inspector;
        this.brokers = brokers;
        this.clock = clock;
    }

    public void addTo(RouteTable.Builder routes) {
        int nodeId = configs.effective().nodeId();
        brokers.serve(FACTS, none -> inspector.inspect().map(List::of));
        brokers.serveSync(TIME, none -> List.of(new HostChecks.Time(nodeId, clock.nowMs())));
        routes.get(
                        "/admin/checklist",
                        onCluster(DESCRIBE),
                        "Runs the production checklist, and returns each finding with its reason and its fix")
                .handle(Checklist.class, this::run);
    }

    private Future<Checklist> run(ApiRequest request) {
        Future<Section> clocks = brokers.query(TIME, BrokerCall.NONE).compose(first -> {
            // The first round has opened the connections, and has shown which brokers would delay the second.
            List<Integer> responsive =
                    first.results().stream().map(HostChecks.Time::broker).toList();
            return readClocks(responsive);
        });
        Future<Gathered<BrokerFacts>> facts = brokers.queryAll(FACTS, BrokerCall.NONE);
        Future<List<AlertAggregator.Condition>> conditions = alerts.conditions(request.permissions()::canSeeTopic);
        Future<Section> notified = receivers.statuses().map(ChecklistResource::receivers);
        return Future.all(clocks, facts, conditions, notified)
                .map(done ->
                        checklist(request, facts.result(), clocks.result(), notified.result(), conditions.result()));
    }

    private Future<Section> readClocks(List<Integer> responsive) {
        long startMs = clock.monotonicMs();
        return brokers.query(TIME, BrokerCall.NONE, responsive)
                .map(times -> HostChecks.clocks(times.results(), clock.monotonicMs() - startMs));
    }

    private Checklist checklist(
            ApiRequest request,
            Gathered<BrokerFacts> responses,
            Section clocks,
            Section notified,
            List<AlertAggregator.Condition> conditions) {
        ClusterImage image = cluster.image();
        List<BrokerFacts> facts = responses.results();
        boolean showValues = request.permissions().has(RoutePermission.onCluster(DESCRIBE_CONFIGS));
        Section upgrade = ConfigChecks.upgrade(facts);
        responses.unresponsive().stream()
                // A broker that is down has its alert.
                .filter(broker -> image.reachableBrokers().stream().anyMatch(each -> each.nodeId() == broker))
                .forEach(broker -> upgrade.addFault(
                        "broker_not_checked",
                        "Broker " + broker
                                + " did not report its state, so it was not checked. It is unresponsive or still starting.",
                        "Run 'millrace cluster status'. Check again when the broker is ready."));
        ReplicaCheck replicas = new ReplicaCheck(image, configs.effective(), request.permissions()::canSeeTopic);
        List<Section> sections = List.of(
                replicas.run(facts),
                ConfigChecks.security(facts, image.security().acls()),
                HostChecks.disks(facts),
                HostChecks.openFiles(facts, broker -> replicasOn(broker, image, request)),
                clocks,
                ConfigChecks.configs(facts, showValues),
                HostChecks.backup(facts, replicas.isSingleBroker(), replicas.localTopics(), clock.nowMs()),
                upgrade,
                notified,
                new Section(AlertFixes.OTHER, "The other alerts, except those about applications."));
        responses.unresponsive().forEach(broker -> sections.forEach(section -> section.markUnchecked(broker)));
        for (AlertAggregator.Condition condition : conditions) {
            AlertFixes.Fix fix = AlertFixes.of(condition.name());
            sections.stream()
                    .filter(section -> section.name().equals(fix.check()) && !OMITTED_ALERTS.contains(condition.name()))
                    .forEach(section -> {
                        if (!condition.isNotice()) {
                            section.addFault(condition.name(), condition.message(), fix.text());
                        } else if (condition.muted()) {
                            section.addMuted(condition.name());
                        } else {
                            section.add(condition.name(), condition.message(), fix.text());
                        }
                    });
        }
        return new Checklist(
                sections.stream()
                        .map(section -> section.finish(alerts::isMuted))
                        .toList(),
                alerts.mutes(request.permissions()));
    }

    private static Section receivers(List<ReceiverStatus> statuses) {
        boolean untested = statuses.stream().anyMatch(ReceiverStatus::isUnknown);
        Section section = new Section(
                "receivers",
                "The latest delivery to each receiver of alerts."
                        + (untested
                                ? " One has had none since the brokers started. Send a test from the console's Alerts page."
                                : ""));
        if (statuses.isEmpty()) {
            section.add(
                    "no_alert_receiver",
                    "Alerts have no receiver, so a failure causes no notification.",
                    "Run 'millrace config set --all-brokers alert.webhook.url=URL', or set alert.mail.server and alert.mail.to.");
        }
        statuses.stream()
                .filter(ReceiverStatus::isFailing)
                .forEach(
                        status -> section.addFault(
                                "alert_receiver_failing",
                                "Alerts do not reach " + status.receiver() + ": " + status.problem(),
                                "Repair the receiver or correct its address. Then send a test from the console's Alerts page."));
        return untested ? section.markIncomplete() : section;
    }

    private static long replicasOn(int broker, ClusterImage image, ApiRequest request) {
        return image.topicsByName().values().stream()
                .filter(topic -> request.permissions().canSeeTopic(topic.name()))
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.replicas().contains(broker))
                .count();
    }
}
