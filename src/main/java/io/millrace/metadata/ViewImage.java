package io.millrace.metadata;

import io.millrace.common.TopicId;
import io.millrace.common.collection.PersistentMap;
import io.millrace.security.access.Access;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The views of a cluster. They are kept apart from the topics, so that code that places, replicates or stores
 * partitions never encounters them. Immutable. Invariant: the topic of every view is in {@code byTopic}.
 */
public record ViewImage(
        Map<String, ViewRegistration> byName, Map<TopicId, ViewRegistration> byId, Map<TopicId, ViewedTopic> byTopic) {
    public static final ViewImage NONE =
            new ViewImage(PersistentMap.empty(), PersistentMap.empty(), PersistentMap.empty());

    /** The current registration of a topic, and its views by ID. */
    public record ViewedTopic(TopicRegistration topic, PersistentMap<TopicId, ViewRegistration> views) {}

    /** Returns the topic that one of these views reads. */
    public TopicRegistration topicOf(ViewRegistration view) {
        return Objects.requireNonNull(byTopic.get(view.topicId())).topic();
    }

    /** Returns one of these views as clients see it. */
    public TopicRegistration asTopic(ViewRegistration view) {
        return view.over(topicOf(view));
    }

    /**
     * Returns a topic or view as a caller may see it. The filter of a view with masks can quote a masked value, so it is shown
     * only to those who may read the view's topic.
     */
    public TopicRegistration shownTo(TopicRegistration topic, Predicate<String> mayRead) {
        ViewRegistration view = byId.get(topic.id());
        if (view == null || !hidesFilter(view, mayRead)) {
            return topic;
        }
        Map<String, String> shown = new HashMap<>(topic.overrides());
        shown.put(ViewRegistration.FILTER, ViewRegistration.HIDDEN_FILTER);
        return new TopicRegistration(topic.id(), topic.name(), shown, topic.partitions());
    }

    /** Returns whether {@link #shownTo} hides the filter of one of these views. */
    public boolean hidesFilter(ViewRegistration view, Predicate<String> mayRead) {
        TopicRegistration source = topicOf(view);
        return !view.filter().isEmpty() && view.masksAny(source.overrides()) && !mayRead.test(source.name());
    }

    /** Returns the view with this ID, or with this name if the ID is {@link TopicId#ZERO}. Allocates nothing. */
    public @Nullable ViewRegistration find(TopicId id, String name) {
        return id.equals(TopicId.ZERO) ? byName.get(name) : byId.get(id);
    }

    /** Returns the views of a topic, in no particular order. */
    public Collection<ViewRegistration> of(TopicId topicId) {
        ViewedTopic viewed = byTopic.get(topicId);
        return viewed == null ? List.of() : viewed.views().values();
    }

    /** Adds or replaces a view of the topic. */
    ViewImage with(ViewRegistration view, TopicRegistration topic) {
        ViewedTopic before = byTopic.getOrDefault(topic.id(), new ViewedTopic(topic, PersistentMap.empty()));
        return new ViewImage(
                PersistentMap.copyOf(byName).with(view.name(), view),
                PersistentMap.copyOf(byId).with(view.id(), view),
                PersistentMap.copyOf(byTopic)
                        .with(topic.id(), new ViewedTopic(topic, before.views().with(view.id(), view))));
    }

    ViewImage without(TopicId viewId) {
        ViewRegistration view = byId.get(viewId);
        if (view == null) {
            return this;
        }
        ViewedTopic before = Objects.requireNonNull(byTopic.get(view.topicId()));
        PersistentMap<TopicId, ViewRegistration> left = before.views().without(viewId);
        PersistentMap<TopicId, ViewedTopic> topics = PersistentMap.copyOf(byTopic);
        return new ViewImage(
                PersistentMap.copyOf(byName).without(view.name()),
                PersistentMap.copyOf(byId).without(viewId),
                left.isEmpty()
                        ? topics.without(view.topicId())
                        : topics.with(view.topicId(), new ViewedTopic(before.topic(), left)));
    }

    /** Follows a change of a topic. The cost does not depend on the number of its views. */
    ViewImage withTopic(TopicRegistration topic) {
        ViewedTopic before = byTopic.get(topic.id());
        return before == null
                ? this
                : new ViewImage(
                        byName,
                        byId,
                        PersistentMap.copyOf(byTopic).with(topic.id(), new ViewedTopic(topic, before.views())));
    }

    /** Removes the views of a deleted topic. */
    ViewImage withoutTopic(TopicId topicId) {
        ViewImage left = this;
        for (ViewRegistration view : of(topicId)) {
            left = left.without(view.id());
        }
        return left;
    }

    /** Hides the views that the caller may not describe. A view stays visible even if its topic is not. */
    ViewImage visibleTo(Access access) {
        return new ViewImage(
                new AuthorizedTopics<>(byName, ViewRegistration::name, access),
                new AuthorizedTopics<>(byId, ViewRegistration::name, access),
                byTopic);
    }
}
