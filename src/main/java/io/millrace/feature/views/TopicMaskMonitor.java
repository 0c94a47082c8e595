package io.millrace.feature.views;

import io.millrace.common.Backoff;
import io.millrace.common.Clock;
import io.millrace.common.TopicId;
import io.millrace.common.text.FieldNames;
import io.millrace.http.alert.AlertSource;
import io.millrace.http.alert.LocalAlert;
import io.millrace.http.masking.MaskedFieldCheck;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.runtime.ImageListener;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for the {@code masked.fields} of topics until it has seen each field, and raises an alert while the records lack one. A mask that
 * is set on an empty topic cannot be checked any earlier. The leader of a topic's first partition checks it. Confined to one event loop,
 * but any thread may call the methods that are not private.
 */
final class TopicMaskMonitor implements ImageListener, AlertSource {
    private static final Logger log = LoggerFactory.getLogger(TopicMaskMonitor.class);
    private static final Backoff BACKOFF = new Backoff(1_000, 300_000);

    private final Context owner;
    private final int nodeId;
    private final Clock clock;
    private final Future<DefinitionValidator> validator;
    private final Map<TopicId, Mask> masks = new HashMap<>();
    private final Map<TopicId, LocalAlert> alerts = new ConcurrentHashMap<>();

    /** The masks that wait for a check. */
    private final TreeSet<Mask> waiting = new TreeSet<>(Comparator.comparingLong(Mask::dueNanos)
            .thenComparing(mask -> mask.topic().id().toString()));

    private boolean isChecking;

    private record Mask(TopicRegistration topic, List<FieldNames.Field> unconfirmed, long dueNanos, long delayMs) {}

    TopicMaskMonitor(Context owner, int nodeId, Clock clock, Future<DefinitionValidator> validator) {
        this.owner = owner;
        this.nodeId = nodeId;
        this.clock = clock;
        this.validator = validator;
    }

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        owner.runOnContext(_ -> {
            delta.deletedTopics().forEach(topic -> forget(topic.id()));
            delta.changedTopics().forEach(topic -> update(topic.current()));
        });
        return Future.succeededFuture();
    }

    private void update(TopicRegistration topic) {
        Mask known = masks.get(topic.id());
        if (maskOf(topic).isEmpty()
                || topic.partition(0).filter(first -> first.leader() == nodeId).isEmpty()) {
            forget(topic.id());
        } else if (known == null || !maskOf(known.topic()).equals(maskOf(topic))) {
            forget(topic.id());
            schedule(topic, FieldNames.required(maskOf(topic)), BACKOFF.initialMs());
        }
    }

    private static String maskOf(TopicRegistration topic) {
        return topic.overrides().getOrDefault(ViewRegistration.TOPIC_MASK, "").strip();
    }

    private void forget(TopicId id) {
        alerts.remove(id);
        Mask mask = masks.remove(id);
        if (mask != null) {
            waiting.remove(mask);
        }
    }

    private void schedule(TopicRegistration topic, List<FieldNames.Field> unconfirmed, long delayMs) {
        Mask mask = new Mask(topic, unconfirmed, clock.nowNanos() + TimeUnit.MILLISECONDS.toNanos(delayMs), delayMs);
        masks.put(topic.id(), mask);
        if (!unconfirmed.isEmpty()) {
            waiting.add(mask);
        }
    }

    /** Starts the check that has been due the longest, unless one is running. */
    void checkNext() {
        owner.runOnContext(_ -> startCheck());
    }

    private void startCheck() {
        if (isChecking || waiting.isEmpty() || waiting.first().dueNanos() > clock.nowNanos()) {
            return;
        }
        Mask mask = waiting.first();
        waiting.remove(mask);
        isChecking = true;
        validator
                .compose(ready -> ready.findFields(mask.topic(), mask.unconfirmed()))
                .onComplete(result -> owner.runOnContext(_ -> onChecked(mask, result)));
    }

    private void onChecked(Mask mask, AsyncResult<List<MaskedFieldCheck>> result) {
        isChecking = false;
        TopicRegistration topic = mask.topic();
        if (!mask.equals(masks.get(topic.id()))) {
            return;
        }
        List<FieldNames.Field> unconfirmed = mask.unconfirmed();
        if (result.succeeded()) {
            unconfirmed = result.result().stream()
                    .filter(check -> !check.isFound())
                    .map(MaskedFieldCheck::field)
                    .toList();
            alerts.remove(topic.id());
            result.result().stream()
                    .filter(MaskedFieldCheck::isMissing)
                    .findFirst()
                    .ifPresent(check -> alerts.put(
                            topic.id(), alert(topic.name(), check.field().text())));
        } else {
            log.info(
                    "The masked.fields of topic {} will be checked later: {}",
                    topic.name(),
                    result.cause().toString());
        }
        schedule(topic, unconfirmed, BACKOFF.nextMs(mask.delayMs()));
    }

    /** Suggests no name, because the reader of an alert may not be allowed to see the records. */
    private static LocalAlert alert(String topic, String field) {
        return LocalAlert.warning(
                "topic_mask_unmatched",
                "The mask of topic %s names %s, which no schema or sampled record has. If the name is misspelled, the intended field is visible. Correct masked.fields, or write %s? if the field is rare."
                        .formatted(topic, field, field),
                "topic",
                topic);
    }

    @Override
    public List<LocalAlert> current() {
        return List.copyOf(alerts.values());
    }
}
