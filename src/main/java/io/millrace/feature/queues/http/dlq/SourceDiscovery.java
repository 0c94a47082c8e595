package io.millrace.feature.queues.http.dlq;

import io.millrace.common.TopicId;
import io.millrace.feature.queues.dlq.DeadLetterHeaders;
import io.millrace.feature.queues.dlq.SourceRecorder;
import io.millrace.http.AsyncLoop;
import io.millrace.http.Problems;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.topic.DlqSources;
import io.millrace.metadata.topic.TopicNames;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the sources of an automatic DLQ from its records, where their writer may not have recorded them: once in a DLQ that
 * lacks them, and continuously in a mirror. It also keeps the recorded names current. One round runs at a time.
 */
final class SourceDiscovery {
    private static final Logger log = LoggerFactory.getLogger(SourceDiscovery.class);
    private static final long INTERVAL_MS = 1_000;

    /** With more sources, the DLQ's config overflows anyway. */
    private static final int MAX_SOURCES = Short.MAX_VALUE / 2;

    private final Vertx vertx;
    private final int nodeId;
    private final ClusterView cluster;
    private final SourceRecorder recorder;
    private final DeadLetterReader reads;
    private final Map<TopicId, Progress> progress = new HashMap<>();

    /** The next offset of each partition, and the sources before it. */
    private record Progress(Map<Integer, Long> offsets, Set<String> sources) {}

    SourceDiscovery(Vertx vertx, int nodeId, ClusterView cluster, SourceRecorder recorder, DeadLetterReader reads) {
        this.cluster = cluster;
        this.vertx = vertx;
        this.nodeId = nodeId;
        this.recorder = recorder;
        this.reads = reads;
    }

    void start() {
        vertx.setTimer(INTERVAL_MS, due -> round().onComplete(done -> start()));
    }

    private Future<Void> round() {
        ClusterImage image = cluster.image();
        progress.keySet().retainAll(image.topicsById().keySet());
        List<TopicRegistration> dlqs = image.topicsById().values().stream()
                .filter(recorder::isAutomatic)
                .toList();
        return AsyncLoop.forEach(
                dlqs,
                dlq -> update(image, dlq).otherwise(failure -> {
                    log.debug("Failed to find the sources of DLQ {}. Retrying.", dlq.name(), failure);
                    return null;
                }));
    }

    private Future<?> update(ClusterImage image, TopicRegistration dlq) {
        boolean leads = dlq.partitions().get(0).leader() == nodeId;
        boolean isMirror = image.mirrors().sourceOf(dlq.id()).isPresent();
        if (leads && (isMirror || DlqSources.isUnexamined(image, dlq))) {
            return examine(dlq);
        }
        if (progress.containsKey(dlq.id())) {
            return examine(dlq).onSuccess(last -> progress.remove(dlq.id()));
        }
        return leads ? recorder.add(dlq, List.of(), false).map(Problems::valueOf) : Future.succeededFuture();
    }

    private Future<?> examine(TopicRegistration dlq) {
        Progress known = progress.computeIfAbsent(dlq.id(), id -> new Progress(new HashMap<>(), new HashSet<>()));
        return AsyncLoop.forEach(
                        IntStream.range(0, dlq.partitions().size()).boxed().toList(),
                        partition -> reads.span(dlq, partition)
                                .compose(span -> AsyncLoop.whileTrue(() -> readNext(dlq, partition, span, known))))
                .compose(read -> recorder.add(dlq, List.copyOf(known.sources()), true))
                .map(Problems::valueOf);
    }

    private Future<Boolean> readNext(TopicRegistration dlq, int partition, DeadLetterReader.Span span, Progress known) {
        long from = Math.max(span.first(), known.offsets().getOrDefault(partition, 0L));
        if (from >= span.end()) {
            return Future.succeededFuture(false);
        }
        return reads.read(dlq, partition, from, span, chunk -> {
            for (DeadLetterRecord record : chunk.deadLetters()) {
                DeadLetterHeaders.Parsed headers = record.parsedHeaders();
                String name = headers.source().topic();
                if (TopicNames.validationError(name).isEmpty()
                        && known.sources().size() < MAX_SOURCES) {
                    known.sources().add(DlqSources.entry(name, headers.sourceId()));
                }
            }
            known.offsets().put(partition, chunk.next());
            return chunk.next() > from
                    ? Future.succeededFuture(true)
                    : Future.failedFuture("Offset " + from + " of partition " + partition + " cannot be read yet.");
        });
    }
}
