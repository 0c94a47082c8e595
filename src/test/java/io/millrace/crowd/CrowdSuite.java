package io.millrace.crowd;

import io.millrace.common.text.Amounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The long form, run by {@code scripts/crowd-test}: each crowd on new brokers, or all of them on the same. */
public final class CrowdSuite {
    private CrowdSuite() {}

    /** Arguments: a directory for the data, the number of nodes, crowd names separated by commas or {@code all}, and optionally {@code together}. */
    public static void main(String[] arguments) throws Exception {
        Path home = Path.of(arguments[0]);
        int nodes = Integer.parseInt(arguments[1]);
        Map<String, Crowd> all = Crowds.all(true);
        Map<String, Crowd> chosen = new LinkedHashMap<>();
        for (String name : arguments[2].equals("all") ? all.keySet() : List.of(arguments[2].split(","))) {
            if (!all.containsKey(name)) {
                System.err.println("Unknown crowd " + name + ". The crowds are: " + String.join(", ", all.keySet()));
                System.exit(2);
            }
            chosen.put(name, all.get(name));
        }
        List<Map<String, Crowd>> runs = arguments.length > 3
                ? List.of(chosen)
                : chosen.entrySet().stream()
                        .map(each -> Map.of(each.getKey(), each.getValue()))
                        .toList();
        int failures = 0;
        for (Map<String, Crowd> crowds : runs) {
            System.out.println("== " + String.join(", ", crowds.keySet()) + " on " + Amounts.count(nodes, "node"));
            Files.createDirectories(home);
            Path directory = Files.createTempDirectory(home, "crowd");
            try {
                CrowdRun.run(directory, nodes, crowds, System.out::println);
            } catch (Exception | AssertionError failed) {
                System.out.println("FAILED " + crowds.keySet());
                failed.printStackTrace(System.out);
                failures++;
            } finally {
                delete(directory);
            }
        }
        System.out.println((runs.size() - failures) + " passed, " + failures + " failed");
        System.exit(failures == 0 ? 0 : 1);
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
