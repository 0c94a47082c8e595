package io.millrace.http.quota;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER_CONFIGS;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.common.Clock;
import io.millrace.common.config.source.Quantity;
import io.millrace.common.text.Whitespace;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.Doc;
import io.millrace.http.json.Required;
import io.millrace.metadata.service.QuotaService;
import io.millrace.security.quota.QuotaChange;
import io.millrace.security.quota.QuotaEntity;
import io.millrace.security.quota.QuotaKind;
import io.millrace.security.quota.QuotaMeters;
import io.millrace.security.quota.QuotaMeters.Throttled;
import io.millrace.security.quota.QuotaMeters.Usage;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Serves quotas, their usage, and the clients being throttled. Thread-safe because its dependencies are. */
public final class QuotaResource {
    private static final String USE = "quota-use";
    /** The maximum number of clients that a broker reports, ordered by throttle time and then by quota utilization. */
    private static final int MAX_CLIENTS = 1_000;

    /** In an entity, a null name selects the default. */
    record Quota(Map<String, @Nullable String> entity, Map<String, Double> quotas) {}

    record ThrottledClient(String user, String clientId, String quota, double rate, long waitMs) {}

    record QuotaList(List<Quota> quotas, List<ThrottledClient> throttled) {}

    record ClientUsage(
            int broker,
            String user,
            String clientId,
            String quota,
            Map<String, @Nullable String> entity,
            double rate,

            @Doc("Measured rate, or null until it has been measured") @Nullable
            Double used,

            long waitMs) {}

    record QuotaUsage(
            List<ClientUsage> clients,

            @Doc(ScatterGather.UNRESPONSIVE) List<Integer> unresponsiveBrokers) {}

    record AlterQuota(
            @Required Map<String, @Nullable String> entity,

            @Doc("Rates by quota name, such as 1000000 or 1MB")
            Map<String, @Nullable Object> quotas) {}

    record QuotaPlan(Map<String, @Nullable String> entity, Map<String, Double> before, Map<String, Double> quotas) {}

    private final QuotaMeters meters;
    private final QuotaRates rates;
    private final QuotaService quotas;
    private final ScatterGather nodes;
    private final int nodeId;

    /**
     * Creates the resource.
     *
     * @param quotas rejects changes if the broker's HTTP API is read-only
     */
    public QuotaResource(QuotaMeters meters, QuotaService quotas, ScatterGather nodes, Clock clock, int nodeId) {
        this.meters = meters;
        this.rates = new QuotaRates(meters, clock);
        this.quotas = quotas;
        this.nodes = nodes;
        this.nodeId = nodeId;
    }

    public void addTo(RouteTable.Builder routes) {
        nodes.serveSync(USE, request -> localUsage());
        routes.get(
                        "/admin/quotas",
                        onCluster(DESCRIBE),
                        "Lists client quotas, and the clients that this broker is throttling")
                .handleSync(QuotaList.class, request -> list());
        routes.get(
                        "/admin/quotas/use",
                        onCluster(DESCRIBE),
                        "Returns quota usage and throttled clients across all brokers")
                .handle(QuotaUsage.class, this::usage);
        routes.patch(
                        "/admin/quotas",
                        onCluster(ALTER_CONFIGS),
                        "Sets and removes quotas for a user, a client ID, both, or an IP address. A null name selects the default entity, and a null value removes the quota")
                .dryRun()
                .handle(AlterQuota.class, QuotaPlan.class, this::alter);
    }

    private QuotaList list() {
        return new QuotaList(
                meters.quotas().limits().entrySet().stream()
                        .map(quota -> new Quota(names(quota.getKey()), rates(quota.getValue())))
                        .toList(),
                meters.throttled().stream().map(QuotaResource::describe).toList());
    }

    private static Map<String, Double> rates(Map<QuotaKind, Double> limits) {
        Map<String, Double> rates = new LinkedHashMap<>();
        limits.forEach((kind, rate) -> rates.put(kind.kafkaName(), rate));
        return rates;
    }

    private static Map<String, @Nullable String> names(QuotaEntity entity) {
        Map<String, @Nullable String> names = new LinkedHashMap<>();
        entity.names().forEach((subject, name) -> names.put(subject.kafkaName(), name.orElse(null)));
        return names;
    }

    private static ThrottledClient describe(Throttled client) {
        var key = client.key();
        return new ThrottledClient(
                key.user(), key.client(), key.kind().kafkaName(), client.rate(), client.throttleTimeMs());
    }

    private Future<QuotaUsage> usage(ApiRequest request) {
        return nodes.query(USE, request)
                .map(found -> new QuotaUsage(found.as(ClientUsage.class), found.unresponsive()));
    }

    private List<ClientUsage> localUsage() {
        QuotaRates.Rates now = rates.current();
        return meters.usages().stream()
                .sorted(Comparator.comparingLong(Usage::throttleTimeMs)
                        .thenComparingDouble(use -> utilization(use, now))
                        .reversed())
                .limit(MAX_CLIENTS)
                .map(use -> new ClientUsage(
                        nodeId,
                        use.limit().key().user(),
                        use.limit().key().client(),
                        use.limit().key().kind().kafkaName(),
                        names(use.limit().entity()),
                        use.limit().rate(),
                        now.of(use.limit().key()).orElse(null),
                        use.throttleTimeMs()))
                .toList();
    }

    private static double utilization(Usage use, QuotaRates.Rates now) {
        return now.of(use.limit().key()).orElse(0.0) / use.limit().rate();
    }

    private Future<QuotaPlan> alter(ApiRequest request, AlterQuota body) {
        List<QuotaChange.EntityComponent> names = body.entity().entrySet().stream()
                .map(part -> new QuotaChange.EntityComponent(part.getKey(), Optional.ofNullable(part.getValue())))
                .toList();
        List<QuotaChange.Op> operations = body.quotas().entrySet().stream()
                .map(quota -> new QuotaChange.Op(
                        quota.getKey(),
                        Optional.ofNullable(quota.getValue()).map(value -> rate(quota.getKey(), value.toString()))))
                .toList();
        QuotaChange change = new QuotaChange(names, operations);
        change.validate().ifPresent(why -> {
            throw new RequestRejectedException(ProblemCode.UNPROCESSABLE, why);
        });
        Map<QuotaKind, Double> before = meters.quotas().limits().getOrDefault(change.entity(), Map.of());
        if (before.isEmpty()) {
            rejectBlankNames(change.entity());
        }
        QuotaPlan plan = new QuotaPlan(names(change.entity()), rates(before), rates(change.applyTo(before)));
        return request.dryRun()
                ? Future.succeededFuture(plan)
                : quotas.alter(List.of(change)).map(Problems::valueOf).map(plan);
    }

    /** An existing quota can always be changed or removed, whatever its entity name. */
    private static void rejectBlankNames(QuotaEntity entity) {
        entity.names().values().stream()
                .flatMap(Optional::stream)
                .flatMap(name -> Whitespace.validationError(name).stream())
                .findFirst()
                .ifPresent(why -> {
                    throw new RequestRejectedException(ProblemCode.UNPROCESSABLE, why);
                });
    }

    private static double rate(String kind, String text) {
        return number(Quantity.normalize(kind, text))
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.UNPROCESSABLE,
                        kind + " must be a number, not '" + text + "'."
                                + (kind.endsWith("_byte_rate") ? " Examples: 1000000, 1MB." : "")));
    }

    private static Optional<Double> number(String text) {
        try {
            return Optional.of(Double.valueOf(text.strip()));
        } catch (NumberFormatException notANumber) {
            return Optional.empty();
        }
    }
}
