package io.millrace.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.HttpNode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;

/** Fails for a destructive route unless {@code plans.txt} names the test that compares its dry run with its outcome. */
class PlanCoverageTest {
    private static final Path TESTS = Path.of("src/test/resources/io/millrace/plan/plans.txt");

    @Test
    void everyDestructiveRouteHasATestOfItsPlan(@TempDir Path dir) throws Exception {
        Map<String, String> tests = new HashMap<>();
        for (String line : Files.readAllLines(TESTS)) {
            List<String> words = List.of(line.split(" +", -1));
            if (!line.startsWith("#")) {
                tests.put(words.get(0) + " " + words.get(1), words.get(2));
            }
        }

        Set<String> routes = destructiveRoutes(dir);

        assertThat(routes)
                .contains("DELETE /admin/topics/{topic}")
                .as("Compare the plan of a new route with its outcome, and name the test in " + TESTS)
                .isSubsetOf(tests.keySet());
        for (String route : routes) {
            String[] name = tests.getOrDefault(route, "").split("#", 2);
            assertThat(Class.forName("io.millrace." + name[0]).getDeclaredMethods())
                    .as("the test of " + route)
                    .anyMatch(method ->
                            method.getName().equals(name[1]) && AnnotationSupport.isAnnotated(method, Testable.class));
        }
    }

    private static Set<String> destructiveRoutes(Path dir) throws IOException {
        Set<String> routes = new TreeSet<>();
        try (HttpNode node = HttpNode.startTestBroker(dir)) {
            JsonObject paths = node.http().get("/openapi.json").json().getJsonObject("paths");
            for (String path : paths.fieldNames()) {
                paths.getJsonObject(path).forEach(method -> {
                    if (method.getValue() instanceof JsonObject operation && operation.containsKey("x-destructive")) {
                        routes.add(method.getKey().toUpperCase(Locale.ROOT) + " " + path);
                    }
                });
            }
        }
        return routes;
    }
}
