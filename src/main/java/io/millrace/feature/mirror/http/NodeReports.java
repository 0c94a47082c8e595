package io.millrace.feature.mirror.http;

import io.millrace.feature.mirror.compare.Difference;
import io.millrace.feature.mirror.compare.Difference.Check;
import io.millrace.feature.mirror.compare.Report;
import io.millrace.feature.mirror.runtime.MirrorSourceException;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.ScatterGather;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Runs a step of a verification on every node, and adds up the reports. Thread-safe because it has no state. */
final class NodeReports {
    private static final int MAX_NAMED = 5;

    private final ScatterGather nodes;

    NodeReports(ScatterGather nodes) {
        this.nodes = nodes;
    }

    /** Registers the step that this node runs for a request. */
    void register(String step, Function<ApiRequest, Future<Report>> own) {
        nodes.register(
                step,
                request -> own.apply(request)
                        .otherwise(failure -> Report.EMPTY.plus(
                                Difference.unknown(Check.RECORDS, MirrorSourceException.messageOf(failure))))
                        .map(report -> ApiReply.json(new JsonArray()
                                .add(json(report).put("offsets_partitions", report.offsetsPartitions())))));
    }

    Future<Report> run(String step, ApiRequest request) {
        return nodes.query(step, request).map(responses -> {
            Report all = responses.results().stream().map(NodeReports::parse).reduce(Report.EMPTY, Report::plus);
            return responses.unresponsive().isEmpty()
                    ? all
                    : all.plus(Difference.unknown(
                            Check.RECORDS,
                            ("Brokers %s did not respond in time. They may be down, or run a version that cannot verify"
                                            + " mirrors.")
                                    .formatted(responses.unresponsive())));
        });
    }

    static JsonObject json(Report report) {
        return new JsonObject()
                .put("partitions", report.partitions())
                .put(
                        "differences",
                        new JsonArray(report.differences().stream()
                                .map(difference -> new JsonObject()
                                        .put("check", difference.check().label())
                                        .put("severity", difference.severity().label())
                                        .put("message", difference.message()))
                                .toList()))
                .put("omitted", report.omitted());
    }

    private static Report parse(JsonObject json) {
        return new Report(
                json.getInteger("partitions"),
                json.getInteger("offsets_partitions"),
                json.getJsonArray("differences").stream()
                        .map(JsonObject.class::cast)
                        .map(found -> Difference.parse(
                                found.getString("check"), found.getString("severity"), found.getString("message")))
                        .toList(),
                json.getInteger("omitted"));
    }

    /** Rejects the request if the report has a difference or an unknown. */
    static void requireClean(Report report, String heading) {

        List<Difference> blocking =
                report.differences().stream().filter(Difference::blocks).toList();
        if (!blocking.isEmpty()) {
            String named = blocking.stream()
                    .limit(MAX_NAMED)
                    .map(difference -> "\n  " + difference)
                    .collect(Collectors.joining());
            String more = blocking.size() > MAX_NAMED ? "\n  and more" : "";
            throw new RequestRejectedException(ProblemCode.ILLEGAL_STATE, heading + named + more);
        }
    }
}
