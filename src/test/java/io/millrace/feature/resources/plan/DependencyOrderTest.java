package io.millrace.feature.resources.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DependencyOrderTest {

    @Test
    void keepsTheOrderExceptForDependenciesAndSurvivesACycle() {
        Map<String, List<String>> needs = Map.of("view", List.of("source"), "x", List.of("y"), "y", List.of("x"));

        List<String> sorted = DependencyOrder.of(
                List.of("z", "view", "a", "source", "x", "y"), item -> needs.getOrDefault(item, List.of()));

        assertThat(sorted).containsExactly("z", "source", "view", "a", "y", "x");
    }
}
