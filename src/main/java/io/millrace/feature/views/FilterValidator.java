package io.millrace.feature.views;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.filter.FilterCompilation;
import io.millrace.filter.RecordFilter;
import io.millrace.filter.cel.CelFilters;
import io.millrace.http.decoding.DecodedRecord;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.http.decoding.PayloadDecoder;
import io.millrace.http.decoding.PayloadRole;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.service.ViewValidator;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rejects a filter that does not compile, or that names a field which the topic does not have. Such a view would look
 * like one without matches, and its consumers would skip every record. Thread-safe because its only state, the last
 * validation, is confined to one event loop. Validations run one at a time, because each holds a sample in memory.
 */
final class FilterValidator implements ViewValidator {
    private static final Logger log = LoggerFactory.getLogger(FilterValidator.class);
    private static final long SAMPLE_TIMEOUT_MS = 10_000;
    private static final long MAX_EVALUATION_NANOS = 4_000 * Clock.NANOS_PER_MS;

    private final ClusterView cluster;
    private final ViewRuntime runtime;
    private final Future<TopicSampler> sampler;
    private final Context owner;
    private final FilterScheduler.Queue queue = new FilterScheduler.Queue();
    private Future<?> last = Future.succeededFuture();

    FilterValidator(ClusterView cluster, ViewRuntime runtime, Future<TopicSampler> sampler) {
        this.cluster = cluster;
        this.runtime = runtime;
        this.sampler = sampler;
        this.owner = runtime.vertx().getOrCreateContext();
    }

    @Override
    public Future<Optional<OperationError>> validate(TopicRegistration view) {
        String filter =
                view.overrides().getOrDefault(ViewRegistration.FILTER, "").strip();
        ViewRegistration current = cluster.image().views().byId().get(view.id());
        if (filter.isEmpty() || (current != null && current.filter().equals(filter))) {
            return Future.succeededFuture(Optional.empty());
        }
        String topic = view.overrides().getOrDefault(ViewRegistration.OF, "");
        Promise<Optional<String>> result = Promise.promise();
        owner.runOnContext(unused ->
                last = last.transform(previous -> check(topic, filter)).onComplete(result));
        return runtime.onCallerContext(result.future())
                .map(error -> error.map(message -> new OperationError(
                        Reason.INVALID_CONFIG, "Invalid view.filter for " + view.name() + ": " + message)));
    }

    private Future<Optional<String>> check(String topicName, String expression) {
        return runtime.scheduler()
                .run(queue, () -> CelFilters.compile(expression))
                .compose(compilation -> {
                    if (compilation instanceof FilterCompilation.Invalid invalid) {
                        return Future.succeededFuture(Optional.of("line %d, column %d: %s"
                                .formatted(invalid.line(), invalid.column(), invalid.message())));
                    }
                    RecordFilter filter = ((FilterCompilation.Compiled) compilation).filter();
                    Optional<TopicRegistration> topic =
                            cluster.image().topic(topicName); // The same request may create it.
                    if (topic.isEmpty() || filter.fields().isEmpty()) {
                        return Future.succeededFuture(Optional.empty());
                    }
                    return runtime.onCallerContext(runtime.codec())
                            .compose(codec -> checkFields(topic.get(), filter, codec))
                            .timeout(SAMPLE_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                            .otherwise(failure -> {
                                log.warn(
                                        "The fields of a view filter were not checked against topic {}: {}",
                                        topicName,
                                        failure.toString());
                                return Optional.empty();
                            });
                });
    }

    private Future<Optional<String>> checkFields(TopicRegistration topic, RecordFilter filter, PayloadCodec codec) {
        Future<List<String>> keyFields = codec.fieldNames(topic.name(), topic.overrides(), PayloadRole.KEY);
        Future<List<String>> valueFields = codec.fieldNames(topic.name(), topic.overrides(), PayloadRole.VALUE);
        Future<PayloadDecoder> decoder = codec.displayDecoder(topic.overrides());
        Future<List<ScannedRecord>> sample = runtime.onCallerContext(sampler)
                .compose(ready -> ready.batches(topic))
                .compose(batches -> runtime.scheduler().run(queue, () -> TopicSampler.records(batches)));
        return Future.all(keyFields, valueFields, decoder, sample)
                .compose(all -> decoder.result().fetchFor(filter.readsPayloads() ? sample.result() : List.of()))
                .compose(fetched -> runtime.scheduler().run(queue, () -> {
                    if (decoder.result().hasFailedFetch() || !evaluate(filter, sample.result(), decoder.result())) {
                        return Optional.empty();
                    }
                    return new UnknownFields(topic.name(), sample.result(), keyFields.result(), valueFields.result())
                            .errorFor(filter);
                }));
    }

    /** Lets the filter observe the fields of the records. Returns false if it is too expensive to see them all. */
    private boolean evaluate(RecordFilter filter, List<ScannedRecord> records, PayloadDecoder decoder) {
        long endNanos = runtime.clock().nowNanos() + MAX_EVALUATION_NANOS;
        for (ScannedRecord record : records) {
            if (runtime.clock().nowNanos() > endNanos) {
                return false;
            }
            filter.test(filter.readsPayloads() ? new DecodedRecord(record, decoder) : record.withoutPayloads());
        }
        return true;
    }
}
