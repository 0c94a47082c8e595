package io.millrace.feature.views;

import io.millrace.common.TopicId;
import io.millrace.common.collection.PersistentMap;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.ViewImage;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.delta.TopicDelta;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.metadata.service.ViewWarnings;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The views of the latest metadata image. Thread-safe: only the image publisher writes the concurrent map. */
final class ServedViews implements ImageListener {
    private static final Logger log = LoggerFactory.getLogger(ServedViews.class);

    private final Map<TopicId, ServedView> byId = new ConcurrentHashMap<>();
    private final KnownGaps gaps;
    private final KnownMatches matches;
    private final BrokerConfig startup;

    ServedViews(BrokerConfig startup, long maxHeapBytes) {
        this.startup = startup;
        this.matches = new KnownMatches(maxHeapBytes);
        this.gaps = new KnownGaps(maxHeapBytes);
    }

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        ViewImage views = delta.current().views();
        Map<TopicId, Map<String, String>> topicConfigs = new HashMap<>();
        Consumer<ViewRegistration> update = view -> define(
                new ViewDefinition(
                        view,
                        topicConfigs.computeIfAbsent(
                                view.topicId(),
                                id -> ViewWarnings.configsOf(startup, delta.current(), views.topicOf(view)))),
                delta.previous().topic(view.topicId()).isPresent());
        PersistentMap.copyOf(views.byId())
                .forEachChangeSince(
                        PersistentMap.copyOf(delta.previous().views().byId()),
                        older -> {
                            if (!views.byId().containsKey(older.id())) {
                                byId.remove(older.id());
                            }
                        },
                        update);
        for (TopicDelta topic : delta.changedTopics()) {
            if (topic.configChanged()) {
                views.of(topic.current().id()).forEach(update);
            }
        }
        return Future.succeededFuture();
    }

    private static List<String> warnings(ViewDefinition definition) {
        return ViewWarnings.ofView(definition.view().name(), definition.view().overrides(), definition.topicConfigs());
    }

    /** @param isChange false for the views that are loaded at startup, whose warnings have been logged before */
    private void define(ViewDefinition definition, boolean isChange) {
        ViewRegistration view = definition.view();
        if (isChange) {
            ServedView before = byId.get(view.id());
            List<String> known =
                    before == null ? List.of() : warnings(before.program().definition());
            warnings(definition).stream()
                    .filter(warning -> !known.contains(warning))
                    .forEach(log::warn);
        }
        byId.computeIfAbsent(view.id(), id -> new ServedView(view, definition)).redefine(definition);
    }

    @Nullable
    ServedView find(TopicId id) {
        return byId.get(id);
    }

    Collection<ServedView> all() {
        return byId.values();
    }

    KnownGaps gaps() {
        return gaps;
    }

    KnownMatches matches() {
        return matches;
    }
}
