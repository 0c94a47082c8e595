package io.millrace.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.contract.StepRunner.Observation;
import io.millrace.testkit.Await;
import io.millrace.testkit.HttpProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs files of steps, each followed by the indented facts that the previous release showed. docs/inside/tests.md describes the
 * format. Confined to the test's thread.
 */
public final class Script {
    static final String RECORD_PROPERTY = "contract.record";

    static final Path DIRECTORY = Path.of("src/test/resources/contract");
    static final String INDENT = "    ";
    private static final Pattern VARIABLE = Pattern.compile("\\$([a-z]+)");

    private final StepRunner runner;
    private final Map<String, String> variables = new HashMap<>();
    private final List<String> violations = new ArrayList<>();

    record Step(String line, Facts recorded) {}

    public Script(HttpProbe http, String bootstrap) {
        runner = new StepRunner(http);
        variables.put("kafka", "-b " + bootstrap);
        variables.put("http", "--http " + http.uri().getAuthority());
    }

    /** Defines what {@code $name} stands for in a step. */
    public Script with(String name, String value) {
        variables.put(name, value);
        return this;
    }

    /** Runs the files in order, and then fails if any recorded fact is missing. */
    public void run(String... names) throws IOException {
        for (String name : names) {
            Path file = DIRECTORY.resolve(name + ".txt");
            List<String> lines = new ArrayList<>();
            for (Step step : parse(file)) {
                lines.add(step.line());
                if (!step.line().isEmpty() && !step.line().startsWith("#")) {
                    check(step).lines().forEach(fact -> lines.add(INDENT + fact));
                }
            }
            if (Boolean.getBoolean(RECORD_PROPERTY)) {
                Files.write(file, lines);
            }
        }
        assertThat(violations)
                .withFailMessage(() -> String.join("\n", violations))
                .isEmpty();
    }

    static List<Step> parse(Path file) throws IOException {
        List<Step> steps = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            if (line.startsWith(INDENT)) {
                steps.get(steps.size() - 1).recorded().addLine(line.substring(INDENT.length()));
            } else {
                steps.add(new Step(line, new Facts()));
            }
        }
        return steps;
    }

    /** Runs a step once. */
    Observation observe(String step) throws IOException {
        return runner.run(expand(step));
    }

    /** Runs a step that prepares others, and fails unless it succeeds. */
    void prepare(String step) throws IOException {
        String[] parts = step.split(" UNTIL ", 2);
        if (parts.length == 1) {
            Observation seen = observe(step);
            assertThat(seen.succeeded()).as("%s: %s", step, seen.excerpt()).isTrue();
            return;
        }
        Matcher match = Pattern.compile(expand(parts[1])).matcher("");
        Await.until(
                step,
                Await.PATIENCE,
                () -> observe(parts[0]).text(),
                text -> match.reset(text).find());
        if (match.groupCount() > 0) {
            variables.put("found", match.group(1));
        }
    }

    private String expand(String text) {
        return VARIABLE.matcher(text)
                .replaceAll(name -> Matcher.quoteReplacement(variables.getOrDefault(name.group(1), name.group())));
    }

    /** Returns the facts to keep for the step. Recording never replaces existing facts. */
    private Facts check(Step step) throws IOException {
        assertThat(step.recorded().isEmpty() && !Boolean.getBoolean(RECORD_PROPERTY))
                .as("Nothing is recorded for '%s'. Run scripts/record-contract.", step.line())
                .isFalse();
        String[] parts = step.line().split(" UNTIL ", 2);
        Pattern awaited = Pattern.compile(parts.length > 1 ? parts[1] : "");
        // After a violation the test fails in any case, so the remaining steps get little time.
        long deadline = System.nanoTime() + (violations.isEmpty() ? Await.PATIENCE : Duration.ofSeconds(2)).toNanos();
        while (true) {
            Observation seen = observe(parts[0]);
            List<String> missing = new ArrayList<>(step.recorded().missingFrom(seen.facts()));
            Matcher match = awaited.matcher(seen.text());
            if (!match.find()) {
                missing.add(awaited.pattern());
            } else if (match.groupCount() > 0) {
                variables.put("found", match.group(1));
            }
            if (missing.isEmpty()) {
                return step.recorded().isEmpty() ? seen.facts() : step.recorded();
            }
            if (!(seen.repeatable() || parts.length > 1) || System.nanoTime() - deadline > 0) {
                violations.add(parts[0] + "\n  lacks " + missing + "\n  in " + seen.excerpt());
                return step.recorded();
            }
            Await.passing(Duration.ofMillis(50));
        }
    }
}
