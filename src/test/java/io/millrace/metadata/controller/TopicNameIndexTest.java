package io.millrace.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.MetadataChange.TopicDeleted;
import io.millrace.metadata.TopicRegistration;
import io.millrace.testkit.SeededTest;
import io.millrace.testkit.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

class TopicNameIndexTest {
    /** The history includes topics that collide with each other, and images that were never committed. */
    @SeededTest(rounds = 3, longRounds = 100)
    void findsACollisionExactlyIfComparingAllNamesDoes(int repetition) {
        Random random = Seeds.random("topic names", repetition);
        TopicNameIndex index = new TopicNameIndex();
        ClusterState state = ClusterState.empty(1);

        for (int step = 0; step < 500; step++) {
            String name = anyName(random);
            MetadataChange change = state.image()
                    .topic(name)
                    .<MetadataChange>map(topic -> new TopicDeleted(topic.id(), List.of()))
                    .orElseGet(() ->
                            new TopicCreated(new TopicRegistration(TopicId.random(random), name, Map.of(), List.of())));
            ClusterState next = state.apply(List.of(change));
            String wanted = anyName(random);

            Optional<String> found = index.collidingWith(next.image(), wanted);

            List<String> colliding = next.image().topicsByName().keySet().stream()
                    .filter(other -> other.replace('_', '.').equals(wanted.replace('_', '.')))
                    .toList();
            assertThat(found.isPresent()).as("%s among %s", wanted, colliding).isEqualTo(!colliding.isEmpty());
            found.ifPresent(other -> assertThat(colliding).contains(other));
            state = random.nextInt(4) == 0 ? state : next;
        }
    }

    private static String anyName(Random random) {
        return "a" + "._".charAt(random.nextInt(2)) + random.nextInt(5) + "._-".charAt(random.nextInt(3));
    }
}
