package io.millrace.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FarewellsTest {
    private final List<String> said = new ArrayList<>();
    private final Farewells farewells = new Farewells();

    @Test
    void runsTheOldestActionEarlyWhenThereAreTooMany() {
        Farewells limited = new Farewells();
        List<Integer> ran = new ArrayList<>();

        IntStream.rangeClosed(0, Farewells.MAX_ACTIONS).forEach(key -> limited.add(key, () -> ran.add(key)));

        assertThat(ran).containsExactly(0);
    }

    @Test
    void saysTheLatestForEachThingOnce() {
        farewells.add("a", () -> said.add("old"));
        farewells.add("b", () -> said.add("b"));
        farewells.add("a", () -> said.add("a"));

        farewells.run();
        farewells.run();

        assertThat(said).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void saysAtOnceWhatComesAfterTheEnd() {
        farewells.run();

        farewells.add("late", () -> said.add("late"));

        assertThat(said).containsExactly("late");
    }
}
