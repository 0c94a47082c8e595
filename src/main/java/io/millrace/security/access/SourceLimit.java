package io.millrace.security.access;

import java.util.List;
import java.util.function.ToIntFunction;

/**
 * The rule that a failed record is as private as its topic. An automatic DLQ is hidden from a caller who may not describe
 * all of its sources, and cannot be read, even with a mask, by one who may not read them all. Stateless.
 */
final class SourceLimit {
    private SourceLimit() {}

    /**
     * Returns the operations that a resource's sources leave to a caller, as a bit mask. It is not cached, because a DLQ
     * gains sources while the ACLs stay the same.
     *
     * @param granted returns the caller's operations on a topic
     */
    static int of(TopicLinks links, ResourceKind kind, String name, ToIntFunction<String> granted) {
        int limit = Operation.ALL_MASK;
        for (String source : sourcesOf(links, kind, name)) {
            int operations = source.equals(TopicLinks.UNKNOWN_SOURCE) ? 0 : granted.applyAsInt(source);
            if ((operations & Operation.DESCRIBE.bit()) == 0) {
                return 0;
            }
            limit &= operations | ~Operation.READ.bit();
        }
        return limit;
    }

    /** Returns the source that keeps a caller from reading a visible DLQ, or else {@code name}. */
    static String unreadableSource(TopicLinks links, ResourceKind kind, String name, ToIntFunction<String> granted) {
        return of(links, kind, name, granted) == 0
                ? name
                : sourcesOf(links, kind, name).stream()
                        .filter(source -> (granted.applyAsInt(source) & Operation.READ.bit()) == 0)
                        .findFirst()
                        .orElse(name);
    }

    private static List<String> sourcesOf(TopicLinks links, ResourceKind kind, String name) {
        return kind == ResourceKind.TOPIC
                ? links.sourcesOf(ResourcePattern.maskedTopic(kind, name).orElse(name))
                : List.of();
    }
}
