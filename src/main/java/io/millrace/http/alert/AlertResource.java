package io.millrace.http.alert;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.json.Doc;
import io.millrace.http.json.Range;
import io.millrace.http.spec.Param;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.controller.AlterConfig;
import io.millrace.metadata.controller.ConfigOperation;
import io.millrace.metadata.service.ConfigService;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Lists and mutes active alerts. Thread-safe because it has no mutable state. */
public final class AlertResource {
    private static final long MAX_HOURS = 24 * 366;
    private static final long HOUR_MS = 3_600_000;
    private static final String NAME_DOC = "Name of the alert, such as lag";
    private static final String SUBJECT_DOC =
            "Group, topic, table, link or broker of the alert. Omit it for a cluster-wide alert";

    private final AlertAggregator aggregator;
    private final AlertNotifier notifier;
    private final AlertReceivers receivers;
    private final HotPartitionAlerts hotPartitions;
    private final ConfigService configs;
    private final LongSupplier nowMs;

    record AlertReceiverList(List<String> receivers, List<ReceiverStatus> statuses) {}

    record AlertTest(
            @Doc("Delivery result for each receiver") List<Result> results) {
        record Result(
                String receiver,

                @Doc("Null if the alert was delivered") @Nullable
                String problem) {}
    }

    record NewAlertMute(
            @Doc(NAME_DOC) String alert,
            @Doc(SUBJECT_DOC) @Nullable String subject,

            @Doc("Omit it to mute the alert permanently") @Range(min = 1, max = MAX_HOURS) @Nullable
            Long hours) {}

    record AlertMute(
            String alert,
            String name,
            String subject,
            @Nullable Long mutedUntilMs) {}

    record AlertUnmute(boolean dryRun, String alert, String name, String subject) {}

    /**
     * Creates the resource.
     *
     * @param configs rejects changes if the broker's HTTP API is read-only
     * @param nowMs the wall clock
     */
    public AlertResource(
            AlertAggregator aggregator,
            AlertNotifier notifier,
            AlertReceivers receivers,
            HotPartitionAlerts hotPartitions,
            ConfigService configs,
            LongSupplier nowMs) {
        this.aggregator = aggregator;
        this.notifier = notifier;
        this.receivers = receivers;
        this.hotPartitions = hotPartitions;
        this.configs = configs;
        this.nowMs = nowMs;
    }

    public void addTo(RouteTable.Builder routes) {
        routes.get(
                        "/admin/alerts",
                        onCluster(DESCRIBE),
                        "Lists the active alerts for brokers, partitions, disks, mirrors and groups")
                .handle(AlertList.class, this::list);
        routes.get(
                        "/admin/alerts/receivers",
                        onCluster(DESCRIBE),
                        "Lists the alert receivers, without their credentials, and the result of the latest delivery to each")
                .handle(
                        AlertReceiverList.class,
                        request -> receivers
                                .statuses()
                                .map(statuses -> new AlertReceiverList(
                                        statuses.stream()
                                                .map(ReceiverStatus::receiver)
                                                .toList(),
                                        statuses)));
        routes.post(
                        "/admin/alerts/test",
                        onCluster(ALTER),
                        "Sends a test alert to all receivers and returns the results")
                .handle(AlertTest.class, request -> test());
        routes.post("/admin/alerts/mutes", onCluster(ALTER), "Mutes an alert for a number of hours or indefinitely")
                .handle(NewAlertMute.class, AlertMute.class, (request, body) -> mute(body));
        routes.delete("/admin/alerts/mutes", onCluster(ALTER), "Unmutes an alert")
                .destructive()
                .query(Param.text("alert", NAME_DOC), Param.text("subject", SUBJECT_DOC))
                .handle(AlertUnmute.class, this::unmute);
    }

    private Future<AlertList> list(ApiRequest request) {
        return aggregator
                .findings(request.permissions()::canSeeTopic)
                .compose(found -> hotPartitions
                        .forCaller(found.alerts(), request)
                        .map(alerts ->
                                AlertList.of(found.withAlerts(alerts), aggregator.mutes(request.permissions()))));
    }

    /** Sends a test notification to the receivers and returns the results. */
    private Future<AlertTest> test() {
        return notifier.sendTest().map(outcomes -> {
            if (outcomes.isEmpty()) {
                throw new RequestRejectedException(
                        ProblemCode.UNPROCESSABLE,
                        "No alert receiver is configured. Set alert.webhook.url, or alert.mail.server and alert.mail.to.");
            }
            return new AlertTest(outcomes.entrySet().stream()
                    .map(each ->
                            new AlertTest.Result(each.getKey(), each.getValue().isEmpty() ? null : each.getValue()))
                    .toList());
        });
    }

    private Future<AlertMute> mute(NewAlertMute body) {
        String kind = checkName(body.alert());
        String subject = Objects.requireNonNullElse(body.subject(), "");
        Optional<Long> untilMs = Optional.ofNullable(body.hours()).map(hours -> nowMs.getAsLong() + hours * HOUR_MS);
        return change(kind, subject, Optional.of(new MutedAlerts.Mute(kind, subject, untilMs)))
                .map(new AlertMute(kind, kind, subject, untilMs.orElse(null)));
    }

    private Future<AlertUnmute> unmute(ApiRequest request) {
        String kind = checkName(request.queryParameter("alert").orElse(""));
        String subject = request.queryParameter("subject").orElse("");
        AlertUnmute result = new AlertUnmute(request.dryRun(), kind, kind, subject);
        return request.dryRun()
                ? Future.succeededFuture(result)
                : change(kind, subject, Optional.empty()).map(result);
    }

    private static String checkName(String name) {
        String current = MutedAlerts.currentName(name);
        if (!current.equals(name)) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE, "There is no alert '" + name + "'. Use '" + current + "'.");
        }
        return name;
    }

    /** Replaces the entries for the same alert, and drops expired entries. */
    private Future<Void> change(String kind, String subject, Optional<MutedAlerts.Mute> next) {
        List<ConfigOperation> operations = new ArrayList<>();
        String gone = String.join(
                ",",
                MutedAlerts.of(configs.effective().alerts().muted()).mutes().stream()
                        .filter(mute -> mute.isExpired(nowMs.getAsLong())
                                || (mute.isFor(kind) && mute.subject().equals(subject)))
                        .map(MutedAlerts.Mute::format)
                        .toList());
        if (!gone.isEmpty()) {
            operations.add(new ConfigOperation(ConfigOperation.Kind.SUBTRACT, MutedAlerts.KEY, Optional.of(gone)));
        }
        next.ifPresent(mute -> operations.add(
                new ConfigOperation(ConfigOperation.Kind.APPEND, MutedAlerts.KEY, Optional.of(mute.format()))));
        if (operations.isEmpty()) {
            return Future.succeededFuture();
        }
        AlterConfig.Target everybody = new AlterConfig.BrokerTarget(ClusterImage.CLUSTER_DEFAULT);
        // Sequentially, because a command can name each key only once.
        Future<Void> done = Future.succeededFuture();
        for (ConfigOperation operation : operations) {
            AlterConfig command = new AlterConfig(everybody, List.of(operation), false);
            done = done.compose(before -> configs.alter(List.of(command), false).map(outcomes -> {
                Problems.valueOf(outcomes.get(0));
                return null;
            }));
        }
        return done;
    }
}
