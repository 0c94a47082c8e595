package io.millrace.feature.views;

import io.millrace.common.OperationError;
import io.millrace.common.text.FieldNames;
import io.millrace.filter.FieldHistory;
import io.millrace.filter.FilterCompilation;
import io.millrace.filter.RecordFilter;
import io.millrace.filter.cel.CelFilters;
import io.millrace.http.decoding.PayloadDecoder;
import io.millrace.http.decoding.PayloadRole;
import io.millrace.http.masking.MaskedFieldCheck;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.service.ViewValidator;
import io.millrace.metadata.service.ViewWarnings;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rejects a filter that does not compile or always fails, and a filter or mask that names a field which the topic does not have. Such a filter
 * would skip every record, and such a mask would hide nothing. Only what a request changes is checked. Thread-safe because its only state,
 * the last validation, is confined to one event loop. Validations run one at a time, because each holds a sample in memory.
 */
final class DefinitionValidator implements ViewValidator {
    private static final Logger log = LoggerFactory.getLogger(DefinitionValidator.class);
    private static final long SAMPLE_TIMEOUT_MS = 10_000;

    private final ClusterView cluster;
    private final ViewRuntime runtime;
    private final Future<TopicSampler> sampler;
    private final Context owner;
    private final FilterScheduler.Queue queue = new FilterScheduler.Queue();
    private Future<?> last = Future.succeededFuture();

    DefinitionValidator(ClusterView cluster, ViewRuntime runtime, Future<TopicSampler> sampler) {
        this.cluster = cluster;
        this.runtime = runtime;
        this.sampler = sampler;
        this.owner = runtime.vertx().getOrCreateContext();
    }

    @Override
    public Future<Optional<OperationError>> validate(TopicRegistration defined) {
        String maskKey = defined.isView() ? ViewRegistration.MASK : ViewRegistration.TOPIC_MASK;
        return validate(defined, ViewRegistration.FILTER, (before, after) -> checkFilter(defined, after))
                .compose(error -> error.isPresent()
                        ? Future.succeededFuture(error)
                        : validate(defined, maskKey, (before, after) -> checkMask(defined, before)));
    }

    /** Queues the check of a config if it has a new value. */
    private Future<Optional<OperationError>> validate(
            TopicRegistration defined,
            String key,
            BiFunction<Map<String, String>, String, Future<Optional<String>>> check) {
        Map<String, String> before = cluster.image()
                .topic(defined.id())
                .map(TopicRegistration::overrides)
                .orElse(Map.of());
        String after = defined.overrides().getOrDefault(key, "").strip();
        if (after.isEmpty() || after.equals(before.getOrDefault(key, "").strip())) {
            return Future.succeededFuture(Optional.empty());
        }
        return enqueue(() -> check.apply(before, after))
                .map(error -> error.map(message -> new OperationError(
                        OperationError.Reason.INVALID_CONFIG,
                        "Invalid " + key + " for " + defined.name() + ": " + message)));
    }

    @Override
    public Future<Optional<String>> maskWarning(Map<String, String> before, TopicRegistration after) {
        List<FieldNames.Field> added = ViewWarnings.addedMaskFields(before, after.overrides());
        if (added.isEmpty()) {
            return Future.succeededFuture(Optional.empty());
        }
        return findFields(after, added)
                .map(checks -> checks.stream()
                        .filter(check -> !check.isFound())
                        .map(MaskedFieldCheck::field)
                        .toList())
                .otherwise(added)
                .map(unconfirmed -> ViewWarnings.unconfirmedMask(after.name(), unconfirmed));
    }

    /** Looks for masked fields in the schemas and the latest records of a topic, or of the topic of a view. */
    Future<List<MaskedFieldCheck>> findFields(TopicRegistration defined, List<FieldNames.Field> fields) {
        return enqueue(() -> sampleFields(defined, fields)
                .compose(sample -> runtime.scheduler().run(queue, () -> sample.find(fields, runtime.clock()))));
    }

    private <T> Future<T> enqueue(Supplier<Future<T>> check) {
        Promise<T> result = Promise.promise();
        owner.runOnContext(_ -> last = last.transform(previous -> check.get()).onComplete(result));
        return runtime.onCallerContext(result.future());
    }

    private Future<Optional<String>> checkFilter(TopicRegistration view, String expression) {
        return runtime.scheduler()
                .run(queue, () -> CelFilters.compile(expression))
                .compose(compilation -> {
                    if (compilation instanceof FilterCompilation.Invalid invalid) {
                        return Future.succeededFuture(Optional.of("line %s, column %s: %s"
                                .formatted(invalid.line(), invalid.column(), invalid.message())));
                    }
                    RecordFilter filter = ((FilterCompilation.Compiled) compilation).filter();
                    if (filter.ambiguity().isPresent()) {
                        return Future.succeededFuture(filter.ambiguity());
                    }
                    boolean isChange = cluster.image().topic(view.id()).isPresent();
                    return sample(view, record -> record.inputFor(filter))
                            .compose(sample -> runtime.scheduler()
                                    .run(queue, () -> sample.filterError(filter, isChange, runtime.clock())))
                            .otherwise(failure -> {
                                log.warn(
                                        "The fields in the filter of view {} were not checked: {}",
                                        view.name(),
                                        failure.toString());
                                return Optional.empty();
                            });
                });
    }

    /** A mask is rejected if the check fails, because what it has revealed cannot be taken back. */
    private Future<Optional<String>> checkMask(TopicRegistration defined, Map<String, String> before) {
        List<FieldNames.Field> added = ViewWarnings.addedMaskFields(before, defined.overrides());
        if (added.isEmpty()) {
            return Future.succeededFuture(Optional.empty());
        }
        return sampleFields(defined, added)
                .compose(sample -> runtime.scheduler()
                        .run(queue, () -> sample.maskError(added, defined.isView(), runtime.clock())))
                .otherwise(failure -> Optional.of(
                        "Its fields could not be checked (%s). Retry later, or skip the check of a field by writing it as '%s?'."
                                .formatted(failure.getMessage(), added.get(0).text())));
    }

    private Future<TopicSample> sampleFields(TopicRegistration defined, List<FieldNames.Field> fields) {
        Set<String> roots = fields.stream().map(FieldNames.Field::root).collect(Collectors.toSet());
        return sample(defined, record -> record.retaining(roots.contains("key"), roots.contains("value")));
    }

    /** Samples a topic, or the topic of a view, and fetches the schemas for the {@code decoded} part of each record. */
    private Future<TopicSample> sample(TopicRegistration defined, UnaryOperator<ScannedRecord> decoded) {
        String name = defined.isView() ? defined.overrides().getOrDefault(ViewRegistration.OF, "") : defined.name();
        Optional<TopicRegistration> topic = cluster.image().topic(name); // The same request may create it.
        Map<String, String> configs = (defined.isView() ? topic.orElse(defined) : defined).overrides();
        return runtime.onCallerContext(runtime.codec())
                .compose(codec -> {
                    Future<FieldHistory> key = codec.declaredFields(name, configs, PayloadRole.KEY);
                    Future<FieldHistory> value = codec.declaredFields(name, configs, PayloadRole.VALUE);
                    Future<PayloadDecoder> decoder = codec.displayDecoder(name, configs);
                    Future<List<ScannedRecord>> records =
                            topic.map(this::records).orElse(Future.succeededFuture(List.of()));
                    return Future.all(key, value, decoder, records)
                            .compose(all -> decoder.result()
                                    .fetchFor(records.result().stream()
                                            .map(decoded)
                                            .toList()))
                            .compose(fetched -> decoder.result().hasFailedFetch()
                                    ? Future.failedFuture("the schema registry is unavailable")
                                    : Future.succeededFuture(new TopicSample(
                                            name, records.result(), decoder.result(), key.result(), value.result())));
                })
                .timeout(SAMPLE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    private Future<List<ScannedRecord>> records(TopicRegistration topic) {
        return runtime.onCallerContext(sampler)
                .compose(ready -> ready.batches(topic))
                .compose(batches -> runtime.scheduler().run(queue, () -> TopicSampler.records(batches)));
    }
}
