package io.millrace.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.contract.Script.Step;
import io.millrace.contract.StepRunner.Observation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Runs a file of calls in all their variants, to record which of them a release accepts or to compare this build with the
 * recordings. docs/inside/tests.md describes the format. Confined to the test's thread.
 */
final class Replay {
    private static final Path DIRECTORY = Script.DIRECTORY.resolve("replay");

    /** Starts the line that lists the variants with one outcome, such as "with exit 0 | --all unchanged". */
    private static final String ACCEPTED = "with ";

    private final String file;
    private final Script script;
    private int runs;

    /** A variant that a release accepted, and that this build rejects or answers differently. */
    record Break(String call, String variant, String difference) {}

    private record Call(String line, List<String> given, List<String> excepted) {}

    private record Expectation(String release, String outcome, Facts types) {}

    private interface Visitor {
        void visit(Call call) throws IOException;
    }

    Replay(String name, Script script) {
        this.file = name + ".txt";
        this.script = script;
    }

    /** Replaces the recording of a release, which the script's broker and the commands on the class path must be. */
    void record(String release, VariantGenerator generator) throws IOException {
        List<String> lines = new ArrayList<>();
        forEachCall(call -> {
            Facts outcomes = new Facts();
            Facts types = new Facts();
            for (String variant : generator.of(call.line())) {
                if (call.excepted().contains(Variant.subject(variant))) {
                    continue;
                }
                Observation seen = run(call, variant);
                if (seen.succeeded()) {
                    outcomes.add(ACCEPTED + outcome(seen), variant);
                    seen.facts().lines().stream().skip(1).forEach(types::addLine);
                } else if (variant.equals(Variant.UNCHANGED)) {
                    System.out.println(release + " rejects " + call.line() + ": " + seen.excerpt());
                }
            }
            lines.add(call.line());
            Stream.concat(outcomes.lines().stream(), types.lines().stream())
                    .forEach(fact -> lines.add(Script.INDENT + fact));
        });
        Files.write(Files.createDirectories(DIRECTORY.resolve(release)).resolve(file), lines);
        System.out.println("Recorded " + runs + " variants of " + file);
    }

    /** Runs every variant that a release accepted. */
    List<Break> compare() throws IOException {
        Map<String, Map<String, List<Expectation>>> recorded = recordings();
        List<Break> breaks = new ArrayList<>();
        forEachCall(call -> {
            Map<String, List<Expectation>> variants = recorded.remove(call.line());
            if (variants == null) {
                throw new AssertionError("No release has accepted '" + call.line() + "'. Run scripts/record-contract.");
            }
            for (var variant : variants.entrySet()) {
                Observation seen = run(call, variant.getKey());
                variant.getValue().stream()
                        .flatMap(expected -> differences(expected, seen))
                        .findFirst()
                        .ifPresent(difference -> breaks.add(new Break(call.line(), variant.getKey(), difference)));
            }
        });
        assertThat(recorded.keySet()).as("recorded calls that %s lacks", file).isEmpty();
        System.out.println("Replayed " + runs + " variants of " + file);
        return breaks;
    }

    private static Stream<String> differences(Expectation expected, Observation seen) {
        Stream<String> found = seen.succeeded() && outcome(seen).equals(expected.outcome())
                ? expected.types().retypedIn(seen.facts()).stream()
                : Stream.of(seen.excerpt().strip());
        return found.map(now -> expected.release() + " gave " + expected.outcome() + ", now " + now);
    }

    /** Returns the status and media type, or the exit code. */
    private static String outcome(Observation seen) {
        return seen.facts().subjects().get(0);
    }

    /** Returns what the releases answered, by call and variant. */
    private Map<String, Map<String, List<Expectation>>> recordings() throws IOException {
        List<Path> releases;
        try (Stream<Path> entries = Files.list(DIRECTORY)) {
            releases = entries.filter(release -> Files.exists(release.resolve(file)))
                    .sorted()
                    .toList();
        }
        Map<String, Map<String, List<Expectation>>> calls = new TreeMap<>();
        for (Path release : releases) {
            for (Step step : Script.parse(release.resolve(file))) {
                Facts facts = step.recorded();
                for (String subject : facts.subjects()) {
                    if (subject.startsWith(ACCEPTED)) {
                        var expected = new Expectation(
                                release.getFileName().toString(), subject.substring(ACCEPTED.length()), facts);
                        facts.properties(subject)
                                .forEach(variant -> calls.computeIfAbsent(step.line(), first -> new TreeMap<>())
                                        .computeIfAbsent(variant, first -> new ArrayList<>())
                                        .add(expected));
                    }
                }
            }
        }
        return calls;
    }

    /** Each run has a new {@code $n}, so it finds only the resources that its own steps have created. */
    private Observation run(Call call, String variant) throws IOException {
        script.with("n", Integer.toString(++runs));
        for (String step : call.given()) {
            script.prepare(step);
        }
        return script.observe(Variant.apply(variant, call.line()));
    }

    private void forEachCall(Visitor visitor) throws IOException {
        List<String> given = new ArrayList<>();
        Set<String> calls = new HashSet<>();
        for (String line : Files.readAllLines(DIRECTORY.resolve(file))) {
            String[] words = line.split(" ", 2);
            switch (words[0]) {
                case "" -> given.clear();
                case "#" -> {}
                case "once" -> script.prepare(words[1]);
                case "given" -> given.add(words[1]);
                default -> {
                    String[] parts = line.split(" EXCEPT ", 2);
                    assertThat(calls.add(parts[0])).as("'%s' is unique", line).isTrue();
                    visitor.visit(new Call(
                            parts[0],
                            List.copyOf(given),
                            parts.length == 1 ? List.of() : List.of(parts[1].split(" "))));
                }
            }
        }
    }
}
