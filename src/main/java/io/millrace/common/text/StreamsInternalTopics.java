package io.millrace.common.text;

import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Recognizes the internal topics of a Kafka Streams application: changelog and repartition topics. Their names start
 * with the application ID, which is also the group ID.
 */
public final class StreamsInternalTopics {
    private static final Pattern INTERNAL_TOPIC =
            Pattern.compile(".+-(changelog|repartition|subscription-(registration|response)-topic)"
                    + "|(.+-)?KTABLE-FK-JOIN-SUBSCRIPTION-(REGISTRATION|RESPONSE)-\\d+-topic");

    /** A name that Kafka Streams generates comes directly after the application id, so text before it belongs to a longer id. */
    private static final Pattern OF_LONGER_ID =
            Pattern.compile("(?!(COGROUP)?K(STREAM|TABLE)-).+-K(STREAM|TABLE)-[A-Z-]+-\\d{10}-.+");

    private StreamsInternalTopics() {}

    /**
     * Returns whether a topic is named like an internal topic of the application. {@code shop-eu-counts-changelog}
     * matches both {@code shop} and {@code shop-eu}.
     */
    public static boolean belongsTo(String application, String topic) {
        if (!topic.startsWith(application + "-")) {
            return false;
        }
        String rest = topic.substring(application.length() + 1);
        return INTERNAL_TOPIC.matcher(rest).matches()
                && !OF_LONGER_ID.matcher(rest).matches();
    }

    /** Returns the internal topics of an application, sorted. */
    public static List<String> of(String application, Collection<String> topics) {
        return topics.stream()
                .filter(topic -> belongsTo(application, topic))
                .sorted()
                .toList();
    }
}
