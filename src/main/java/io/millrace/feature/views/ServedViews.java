package io.millrace.feature.views;

import io.millrace.common.PersistentMap;
import io.millrace.common.TopicId;
import io.millrace.metadata.MetadataDelta;
import io.millrace.metadata.TopicDelta;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewImage;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.runtime.ImageListener;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The views of the latest metadata image. Thread-safe: only the image publisher writes the concurrent map. */
final class ServedViews implements ImageListener {
    private final Map<TopicId, ServedView> byId = new ConcurrentHashMap<>();
    private final KnownGaps gaps;

    ServedViews(long maxHeapBytes) {
        this.gaps = new KnownGaps(maxHeapBytes);
    }

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        ViewImage views = delta.current().views();
        PersistentMap.copyOf(views.byId())
                .forEachChangeSince(
                        PersistentMap.copyOf(delta.previous().views().byId()),
                        older -> {
                            if (!views.byId().containsKey(older.id())) {
                                byId.remove(older.id());
                            }
                        },
                        newer -> define(newer, views.topicOf(newer)));
        for (TopicDelta topic : delta.changedTopics()) {
            if (topic.configChanged()) {
                views.of(topic.current().id()).forEach(view -> define(view, topic.current()));
            }
        }
        return Future.succeededFuture();
    }

    private void define(ViewRegistration view, TopicRegistration topic) {
        ViewDefinition definition = ViewDefinition.of(view, topic);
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
}
