package io.millrace.coordinator.group.consumer;

import com.google.re2j.Pattern;
import io.millrace.coordinator.HeapSizes;
import io.millrace.coordinator.group.common.Subscriptions;
import io.millrace.coordinator.group.common.TopicCatalog;
import io.millrace.coordinator.group.event.ConsumerMemberSpec;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the subscriptions of one consumer group to topic names. Regular expressions (RE2/J, linear time) are matched
 * against all topics, and the matches are cached. Soft state, owned by its group.
 */
public final class SubscribedTopics {
    /** How long matches are cached. A new topic may go unmatched for this long or longer. */
    public static final int MATCH_CACHE_TTL_MS = 10_000;

    private static final int EXPRESSION_BYTES = 400;

    /** The names that members subscribe to, and those that their expressions have matched. */
    private final Subscriptions names = new Subscriptions();

    /** The number of members with each expression. */
    private final Map<String, Integer> expressions = new HashMap<>();

    private final Set<String> unmatched = new HashSet<>();
    private final Map<String, Set<String>> matches = new HashMap<>();
    private long matchCount;
    /**
     * The topics visible to the member that supplied each expression. All members with that expression share its
     * matches, as in Kafka.
     */
    private final Map<String, Predicate<String>> visibilityFilters = new HashMap<>();

    private long matchedMs;

    void add(ConsumerMemberSpec member) {
        names.add(member.topicNames());
        member.topicRegex().ifPresent(regex -> {
            if (expressions.merge(regex, 1, Integer::sum) == 1) {
                unmatched.add(regex);
            }
        });
    }

    void remove(ConsumerMemberSpec member) {
        names.remove(member.topicNames());
        member.topicRegex().ifPresent(regex -> {
            if (expressions.computeIfPresent(regex, (same, count) -> count == 1 ? null : count - 1) == null) {
                unmatched.remove(regex);
                removeMatches(matches.remove(regex));
            }
        });
    }

    private void removeMatches(@Nullable Set<String> matched) {
        if (matched != null) {
            names.remove(matched);
            matchCount -= matched.size();
        }
    }

    /** Restricts an expression to these topics, starting with its next refresh. */
    void restrictTo(String regex, Predicate<String> visible) {
        if (visibilityFilters.size() > 2 * expressions.size()) {
            visibilityFilters.keySet().retainAll(expressions.keySet());
        }
        visibilityFilters.put(regex, visible);
    }

    /** Returns whether any member subscribes to the topic. An unresolved expression is assumed to match. */
    boolean includes(String topic) {
        return names.contains(topic) || !unmatched.isEmpty();
    }

    boolean includes(ConsumerMemberSpec member, String topic) {
        return Collections.binarySearch(member.topicNames(), topic) >= 0
                || member.topicRegex()
                        .map(matches::get)
                        .filter(matched -> matched.contains(topic))
                        .isPresent();
    }

    /** Returns a member's subscribed topic names, which need not exist, plus the cached matches of its expression. */
    public Set<String> of(ConsumerMemberSpec member) {
        Set<String> ofMember = new TreeSet<>(member.topicNames());
        member.topicRegex().ifPresent(regex -> ofMember.addAll(matches.getOrDefault(regex, Set.of())));
        return ofMember;
    }

    /** Resolves new expressions, or all expressions if the cache has expired. */
    void refresh(TopicCatalog catalog, long nowMs) {
        if (nowMs - matchedMs >= MATCH_CACHE_TTL_MS) {
            unmatched.addAll(expressions.keySet());
            matchedMs = nowMs;
        }
        for (String regex : unmatched) {
            Set<String> matched = match(regex, catalog, visibilityFilters.getOrDefault(regex, topic -> true));
            names.add(matched);
            matchCount += matched.size();
            removeMatches(matches.put(regex, matched));
        }
        unmatched.clear();
    }

    private static Set<String> match(String regex, TopicCatalog catalog, Predicate<String> visible) {
        Pattern pattern = Pattern.compile(regex);
        Set<String> names = new HashSet<>();
        for (TopicCatalog.Topic topic : catalog.all()) {
            if (pattern.matches(topic.name()) && visible.test(topic.name())) {
                names.add(topic.name());
            }
        }
        return names;
    }

    /**
     * Returns a hash that changes when a subscribed topic is created, deleted, recreated or expanded; 0 without topics.
     */
    long metadataHash(TopicCatalog catalog) {
        return names.hash(catalog);
    }

    /** Returns a view of the names that members subscribe to or that their expressions have matched. */
    public Set<String> all() {
        return names.names();
    }

    long heapBytes() {
        return names.heapBytes() + matchCount * HeapSizes.MAP_ENTRY + (long) expressions.size() * EXPRESSION_BYTES;
    }
}
