package io.millrace.feature;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.concurrent.BackgroundBudget;
import io.millrace.http.HttpMemory;
import io.millrace.http.app.BatchValidation;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.cluster.RoutedProducers;
import io.millrace.http.cluster.RoutedReads;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.dependents.TopicDependents;
import io.millrace.http.records.RecordProducer;
import io.millrace.http.stream.CheckpointStore;
import io.millrace.metadata.service.ReadOnlyMetadata;
import io.millrace.monitoring.BrokerDiagnostics;
import io.millrace.service.consume.ConsumeService;
import io.vertx.core.WorkerExecutor;
import java.util.Optional;

/**
 * The components that HTTP resources are built from. Immutable.
 *
 * @param services the services for read requests
 * @param mutatingServices the services for mutating requests; they reject every change if the HTTP API is read-only
 * @param forwarded sends a request to the broker that can serve it
 * @param brokers sends a request to all brokers
 * @param dependents finds what depends on a topic; features add their own sources
 * @param scanWorkers the thread that decompresses and filters records; it leaves the other CPUs to clients
 * @param budget knows whether clients are writing
 */
public record HttpContext(
        BrokerServices services,
        BrokerServices mutatingServices,
        BrokerDiagnostics diagnostics,
        PeerCalls peers,
        ForwardedRequests forwarded,
        ScatterGather brokers,
        TopicDependents dependents,
        RoutedReads reads,
        RoutedOffsets offsets,
        ConsumeService consume,
        CheckpointStore checkpoints,
        RecordProducer producer,
        RoutedProducers producerStates,
        BatchValidation validation,
        HttpMemory memory,
        WorkerExecutor scanWorkers,
        BackgroundBudget budget) {

    /** Returns the message with which to reject changes, or empty if the HTTP API accepts them. */
    public Optional<String> readOnlyError() {
        return services.config().http().readOnly() ? Optional.of(ReadOnlyMetadata.ERROR_MESSAGE) : Optional.empty();
    }
}
