package io.millrace.http.quota;

import static io.millrace.http.BodySchema.object;
import static io.millrace.http.BodySchema.stringMap;
import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER_CONFIGS;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.common.Clock;
import io.millrace.common.config.Quantity;
import io.millrace.common.text.Whitespace;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.JsonFields;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.service.QuotaService;
import io.millrace.security.quota.QuotaChange;
import io.millrace.security.quota.QuotaEntity;
import io.millrace.security.quota.QuotaKind;
import io.millrace.security.quota.QuotaMeters;
import io.millrace.security.quota.QuotaMeters.Throttled;
import io.millrace.security.quota.QuotaMeters.Usage;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Serves quotas, their usage, and the clients being throttled. Thread-safe because its dependencies are. */
public final class QuotaResource {
    private static final String USE = "quota-use";
    /** The maximum number of clients that a broker reports, ordered by throttle time and then by quota utilization. */
    private static final int MAX_CLIENTS = 1_000;

    private static final JsonObject RATES = new JsonObject()
            .put("type", "object")
            .put(
                    "additionalProperties",
                    new JsonObject()
                            .put(
                                    "type",
                                    new JsonArray().add("number").add("string").add("null")));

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
        nodes.registerSync(USE, request -> use());
        routes.get("/admin/quotas", onCluster(DESCRIBE), this::list)
                .get(
                        "/admin/quotas/use",
                        onCluster(DESCRIBE),
                        request -> nodes.query(USE, request).map(found -> found.reply("clients")))
                .patch("/admin/quotas", onCluster(ALTER_CONFIGS), this::alter, "dry_run")
                .body(object().withRequired("entity", stringMap()).withRequired("quotas", RATES));
    }

    private Future<ApiReply> list(ApiRequest request) {
        JsonArray set = new JsonArray();
        meters.quotas()
                .limits()
                .forEach((entity, limits) ->
                        set.add(new JsonObject().put("entity", names(entity)).put("quotas", rates(limits))));
        JsonArray throttled = new JsonArray();
        meters.throttled().forEach(client -> throttled.add(json(client)));
        return Future.succeededFuture(
                ApiReply.json(new JsonObject().put("quotas", set).put("throttled", throttled)));
    }

    private static JsonObject rates(Map<QuotaKind, Double> limits) {
        JsonObject rates = new JsonObject();
        limits.forEach((kind, rate) -> rates.put(kind.kafkaName(), rate));
        return rates;
    }

    /** The default entity has no name. */
    private static JsonObject names(QuotaEntity entity) {
        JsonObject names = new JsonObject();
        entity.names().forEach((subject, name) -> names.put(subject.kafkaName(), name.orElse(null)));
        return names;
    }

    private static JsonObject json(Throttled client) {
        return new JsonObject()
                .put("user", client.key().user())
                .put("client_id", client.key().client())
                .put("quota", client.key().kind().kafkaName())
                .put("rate", client.rate())
                .put("wait_ms", client.throttleTimeMs());
    }

    /** Returns the quota usage on this broker. */
    private JsonArray use() {
        QuotaRates.Rates now = rates.current();
        JsonArray clients = new JsonArray();
        meters.usages().stream()
                .sorted(Comparator.comparingLong(Usage::throttleTimeMs)
                        .thenComparingDouble(use -> utilization(use, now))
                        .reversed())
                .limit(MAX_CLIENTS)
                .forEach(use -> clients.add(new JsonObject()
                        .put("broker", nodeId)
                        .put("user", use.limit().key().user())
                        .put("client_id", use.limit().key().client())
                        .put("quota", use.limit().key().kind().kafkaName())
                        .put("entity", names(use.limit().entity()))
                        .put("rate", use.limit().rate())
                        .put("used", now.of(use.limit().key()).orElse(null))
                        .put("wait_ms", use.throttleTimeMs())));
        return clients;
    }

    private static double utilization(Usage use, QuotaRates.Rates now) {
        return now.of(use.limit().key()).orElse(0.0) / use.limit().rate();
    }

    /**
     * Expects a body such as {@code {"entity": {"user": "ann", "client-id": null}, "quotas": {"producer_byte_rate":
     * 1000000}}}.
     */
    private Future<ApiReply> alter(ApiRequest request) {
        JsonFields body = request.json();
        List<QuotaChange.EntityComponent> names = body.stringMap("entity").entrySet().stream()
                .map(part -> new QuotaChange.EntityComponent(part.getKey(), part.getValue()))
                .toList();
        List<QuotaChange.Op> wishes = body.stringMap("quotas").entrySet().stream()
                .map(wish -> new QuotaChange.Op(wish.getKey(), wish.getValue().map(text -> rate(wish.getKey(), text))))
                .toList();
        body.rejectUnknownFields();
        QuotaChange change = new QuotaChange(names, wishes);
        change.validate().ifPresent(why -> {
            throw new RequestRejectedException(ProblemCode.UNPROCESSABLE, why);
        });
        Map<QuotaKind, Double> before = meters.quotas().limits().getOrDefault(change.entity(), Map.of());
        if (before.isEmpty()) {
            rejectBlankNames(change.entity());
        }
        JsonObject reply = new JsonObject()
                .put("entity", names(change.entity()))
                .put("before", rates(before))
                .put("quotas", rates(change.applyTo(before)));
        return request.queryFlag("dry_run")
                ? Future.succeededFuture(ApiReply.json(reply))
                : quotas.alter(List.of(change)).map(outcome -> {
                    Problems.valueOf(outcome);
                    return ApiReply.json(reply);
                });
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
