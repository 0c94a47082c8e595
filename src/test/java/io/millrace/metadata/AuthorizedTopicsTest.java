package io.millrace.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.security.access.Access;
import io.millrace.security.access.AccessPolicy;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AclSet;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AuthorizedTopicsTest {
    private static final int MANY = 20_001;

    private static TopicRegistration topic(int number) {
        return new TopicRegistration(new TopicId(1, number), "topic-" + number, Map.of(), List.of());
    }

    private static ClusterImage image(int topics) {
        Map<String, TopicRegistration> byName = new HashMap<>();
        Map<TopicId, TopicRegistration> byId = new HashMap<>();
        for (int number = 0; number < topics; number++) {
            TopicRegistration topic = topic(number);
            byName.put(topic.name(), topic);
            byId.put(topic.id(), topic);
        }
        return new ClusterImage("cluster", 1, 1, Map.of(), byName, byId, DynamicConfigs.NONE);
    }

    private static Access access(String user) {
        AclEntry hides = new AclEntry(
                new ResourcePattern(ResourceKind.TOPIC, "topic-1", false),
                "User:ann",
                AclEntry.ANY_HOST,
                Operation.ALL,
                false);
        AclSet rules = AclSet.NONE.with(List.of(hides));
        return new AclAuthorizer(Optional.of(new AccessPolicy(Set.of("User:root"), true)), () -> rules)
                .liveAccess(new Caller("User:" + user, "127.0.0.1"));
    }

    @Test
    void whatMayNotBeSeenIsNowhere() {
        ClusterImage seen = image(3).visibleTo(access("ann"));

        assertThat(seen.topic("topic-1")).isEmpty();
        assertThat(seen.topic(new TopicId(1, 1))).isEmpty();
        assertThat(seen.topicsByName()).containsOnlyKeys("topic-0", "topic-2").doesNotContainKey("topic-1");
        assertThat(seen.topicsById().values())
                .extracting(TopicRegistration::name)
                .containsOnly("topic-0", "topic-2");
        assertThat(seen.topic("topic-2")).isPresent();
    }

    @Test
    void everythingIsThereForWhoMaySeeIt() {
        assertThat(image(MANY).visibleTo(access("root")).topicsByName().keySet())
                .hasSize(MANY);
        assertThat(image(MANY).visibleTo(access("ann")).topicsByName().keySet()).hasSize(MANY - 1);
    }
}
