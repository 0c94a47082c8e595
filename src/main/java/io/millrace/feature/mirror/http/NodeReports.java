package io.millrace.feature.mirror.http;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.feature.mirror.compare.Difference;
import io.millrace.feature.mirror.compare.Difference.Check;
import io.millrace.feature.mirror.compare.Report;
import io.millrace.feature.mirror.runtime.MirrorSourceException;
import io.millrace.http.ApiRequest;
import io.millrace.http.cluster.ScatterGather;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;

/** Runs a step of a verification on every node, and adds up the reports. Thread-safe because it has no state. */
final class NodeReports {
    private final ScatterGather nodes;

    private record BrokerReport(@JsonUnwrapped LinkVerification verification, int offsetsPartitions) {
        Report toReport() {
            return new Report(
                    verification.partitions(), offsetsPartitions, verification.toDifferences(), verification.omitted());
        }
    }

    NodeReports(ScatterGather nodes) {
        this.nodes = nodes;
    }

    /** Registers the step that this node runs for a request. */
    void register(String step, Function<ApiRequest, Future<Report>> own) {
        nodes.serve(
                step,
                request -> own.apply(request)
                        .otherwise(failure -> Report.EMPTY.plus(
                                Difference.unknown(Check.RECORDS, MirrorSourceException.messageOf(failure))))
                        .map(report ->
                                List.of(new BrokerReport(LinkVerification.of(report), report.offsetsPartitions()))));
    }

    Future<Report> run(String step, ApiRequest request) {
        return nodes.query(step, request).map(responses -> {
            Report all = responses.as(BrokerReport.class).stream()
                    .map(BrokerReport::toReport)
                    .reduce(Report.EMPTY, Report::plus);
            return responses.unresponsive().isEmpty()
                    ? all
                    : all.plus(Difference.unknown(
                            Check.RECORDS,
                            "Brokers %s did not respond in time. They may be down."
                                    .formatted(responses.unresponsive())));
        });
    }
}
