package io.millrace.differential;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * One operation with its arguments, printed as {@code produce codec=gzip version=7}. An argument is drawn from the seed
 * when the operation first needs it. In a step without a seed, an argument that is not given takes its first option.
 */
final class Step {
    /** How often an argument is drawn from its unusual options, which are mostly errors. */
    static final int RARE_PERCENT = Integer.getInteger("millrace.differential.rare", 12);

    private final String operation;
    private final @Nullable Long seed;
    private final Map<String, String> arguments;

    private Step(String operation, @Nullable Long seed, Map<String, String> arguments) {
        this.operation = operation;
        this.seed = seed;
        this.arguments = new TreeMap<>(arguments);
    }

    /** Parses a printed step. With a seed, the arguments that the line does not give are random. */
    static Step parse(String line, @Nullable Long seed) {
        List<String> words = List.of(line.trim().split(" +"));
        Map<String, String> arguments = new TreeMap<>();
        for (String word : words.subList(1, words.size())) {
            int equals = word.indexOf('=');
            arguments.put(word.substring(0, equals), word.substring(equals + 1));
        }
        return new Step(words.get(0), seed, arguments);
    }

    /** Parses steps that are separated by semicolons. */
    static List<Step> parseAll(String steps) {
        return Stream.of(steps.split(";")).map(line -> parse(line, null)).toList();
    }

    static String print(List<Step> steps) {
        return steps.stream().map(Step::toString).collect(Collectors.joining("; "));
    }

    String operation() {
        return operation;
    }

    Set<String> argumentNames() {
        return Set.copyOf(arguments.keySet());
    }

    /** The value of an argument, or an empty string if it has its first option. */
    String argument(String name) {
        return arguments.getOrDefault(name, "");
    }

    /** Prints a fact that follows from the earlier steps as {@code is=FACT}, so that an allowance can require it. Empty for none. */
    void label(String fact) {
        arguments.compute("is", (name, old) -> fact.isEmpty() ? null : fact);
    }

    /** The same step, with this argument at its first option. */
    Step without(String name) {
        Step simpler = new Step(operation, null, arguments);
        simpler.arguments.remove(name);
        return simpler;
    }

    /** Any of the options, with equal probability. */
    String any(String name, String... options) {
        return choose(name, 100, List.of(options));
    }

    String any(String name, List<String> options) {
        return choose(name, 100, options);
    }

    /** Usually the first option. */
    String rarely(String name, String... options) {
        return choose(name, RARE_PERCENT, List.of(options));
    }

    boolean flag(String name) {
        return any(name, "no", "yes").equals("yes");
    }

    boolean rareFlag(String name) {
        return rarely(name, "no", "yes", "yes").equals("yes");
    }

    int anyInt(String name, int... options) {
        return Integer.parseInt(choose(name, 100, strings(IntStream.of(options))));
    }

    int rareInt(String name, int... options) {
        return Integer.parseInt(choose(name, RARE_PERCENT, strings(IntStream.of(options))));
    }

    int version(ApiKeys key) {
        return version(key.oldestVersion(), key.latestVersion(false));
    }

    /** The latest version in half of the steps. */
    int version(int oldest, int latest) {
        return Integer.parseInt(choose(
                "version", 60, strings(IntStream.rangeClosed(oldest, latest).map(v -> latest + oldest - v))));
    }

    private static List<String> strings(IntStream numbers) {
        return numbers.mapToObj(Integer::toString).toList();
    }

    private String choose(String name, int percent, List<String> options) {
        String given = arguments.get(name);
        if (given != null || seed == null) {
            return given != null ? given : options.get(0);
        }
        SplittableRandom random = new SplittableRandom(seed * 31 + name.hashCode());
        String drawn = options.get(random.nextInt(100) < percent ? random.nextInt(options.size()) : 0);
        if (!drawn.equals(options.get(0))) {
            arguments.put(name, drawn);
        }
        return drawn;
    }

    @Override
    public String toString() {
        StringBuilder line = new StringBuilder(operation);
        arguments.forEach(
                (name, value) -> line.append(' ').append(name).append('=').append(value));
        return line.toString();
    }
}
