package io.millrace.common.text;

import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Topics that Kafka Streams makes for one of its applications: copies of its states, and what is on its way between its parts. They are
 * named after the application, whose name is that of its group.
 */
public final class ApplicationTopics {
    private static final Pattern OWN =
            Pattern.compile(".+-(changelog|repartition|subscription-(registration|response)-topic)"
                    + "|(.+-)?KTABLE-FK-JOIN-SUBSCRIPTION-(REGISTRATION|RESPONSE)-\\d+-topic");

    /** A name that Kafka Streams generates comes directly after the application id, so text before it belongs to a longer id. */
    private static final Pattern OF_LONGER_ID =
            Pattern.compile("(?!(COGROUP)?K(STREAM|TABLE)-).+-K(STREAM|TABLE)-[A-Z-]+-\\d{10}-.+");

    private ApplicationTopics() {}

    /** Whether a topic is named like an application's own. {@code shop-eu-counts-changelog} is, both for {@code shop} and {@code shop-eu}. */
    public static boolean isOf(String application, String topic) {
        if (!topic.startsWith(application + "-")) {
            return false;
        }
        String rest = topic.substring(application.length() + 1);
        return OWN.matcher(rest).matches() && !OF_LONGER_ID.matcher(rest).matches();
    }

    /** Those of an application, in order. */
    public static List<String> of(String application, Collection<String> topics) {
        return topics.stream()
                .filter(topic -> isOf(application, topic))
                .sorted()
                .toList();
    }
}
