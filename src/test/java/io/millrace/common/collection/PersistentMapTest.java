package io.millrace.common.collection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

class PersistentMapTest {
    /** A key whose hash is chosen, so that deep paths and equal hashes occur. */
    private record Key(int id, int hash) {
        @Override
        public int hashCode() {
            return hash;
        }
    }

    @RepeatedTest(20)
    void behavesAsAHashMapAndLeavesOlderVersionsAlone(RepetitionInfo repetition) {
        Random random = new Random(repetition.getCurrentRepetition());
        Map<Key, Integer> twin = new HashMap<>();
        PersistentMap<Key, Integer> map = PersistentMap.empty();

        for (int step = 0; step < 2_000; step++) {
            int id = random.nextInt(300);
            Key key = new Key(id, id % 3 == 0 ? id / 30 : id * 0x9E3779B9);
            Map<Key, Integer> before = new HashMap<>(twin);
            PersistentMap<Key, Integer> older = map;
            if (random.nextInt(3) == 0) {
                map = map.without(key);
                twin.remove(key);
            } else {
                map = map.with(key, step);
                twin.put(key, step);
            }

            assertThat(map.get(key))
                    .as("seed %d step %d", repetition.getCurrentRepetition(), step)
                    .isEqualTo(twin.get(key));
            if (step % 97 == 0) {
                assertThat(new HashMap<>(map)).isEqualTo(twin);
                assertThat(map).hasSize(twin.size());
                assertThat(new HashMap<>(older)).isEqualTo(before);
            }
        }
    }

    @Test
    void weighsOnlyWhatChanged() {
        Random random = new Random(43);
        PersistentMap<Integer, Integer> map = PersistentMap.empty();
        long total = 0;
        int[] weighed = {0};

        for (int step = 0; step < 50_000; step++) {
            int key = random.nextInt(20_000) * 31;
            PersistentMap<Integer, Integer> next =
                    random.nextInt(4) == 0 ? map.without(key) : map.with(key, random.nextInt(100));
            total += next.weightSince(map, (_, value) -> {
                weighed[0]++;
                return value;
            });
            map = next;
        }

        assertThat(total)
                .isEqualTo(map.values().stream().mapToLong(value -> value).sum());
        assertThat(weighed[0]).isLessThan(3 * 50_000);
    }

    @Test
    void reportedChangesTurnTheOlderValuesIntoTheNewerOnes() {
        Random random = new Random(7);
        PersistentMap<Integer, Integer> map = PersistentMap.empty();
        Set<Integer> values = new HashSet<>();
        for (int step = 0; step < 20_000; step++) {
            int key = random.nextInt(5_000) * 31;
            PersistentMap<Integer, Integer> next = random.nextInt(4) == 0 ? map.without(key) : map.with(key, step);
            List<Integer> removed = new ArrayList<>();
            List<Integer> added = new ArrayList<>();

            next.forEachChangeSince(map, removed::add, added::add);

            assertThat(removed.size() + added.size()).isLessThanOrEqualTo(4);
            removed.forEach(value -> assertThat(values.remove(value)).isTrue());
            values.addAll(added);
            map = next;
        }

        assertThat(values).isEqualTo(new HashSet<>(map.values()));
    }
}
