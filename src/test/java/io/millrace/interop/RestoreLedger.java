package io.millrace.interop;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;

/** What the clients of {@link RestoreRounds} have reported, and how it compares with the topics. Thread-safe. */
final class RestoreLedger {
    private final Map<String, String> outcomes = new ConcurrentHashMap<>();
    private final Map<String, Long> successes = new ConcurrentHashMap<>();
    private final Map<String, Long> summary = new ConcurrentHashMap<>();
    private final Set<String> failedWithoutFaults = ConcurrentHashMap.newKeySet();
    private volatile boolean faults;

    void onLine(String line) {
        String[] words = line.split(" ", 3);
        if (words.length < 2 || !words[0].matches("acknowledged|failed|committed|aborted|unknown")) {
            return;
        }
        String producer = words[1].substring(0, words[1].indexOf(':'));
        outcomes.putIfAbsent(words[1], words[0]);
        String error = words.length < 3 ? "" : ": " + words[2].replaceAll("[0-9]+", "N");
        summary.merge(producer + " " + words[0] + error.substring(0, Math.min(140, error.length())), 1L, Long::sum);
        if (words[0].matches("acknowledged|committed")) {
            successes.merge(producer, 1L, Long::sum);
        } else if (words[0].equals("failed") && producer.startsWith("java") && !faults) {
            failedWithoutFaults.add(words[1]);
        }
    }

    void onFault() {
        faults = true;
    }

    long successes(String producer) {
        return successes.getOrDefault(producer, 0L);
    }

    /** Returns how often each producer has had each outcome. */
    Map<String, Long> summary() {
        return new TreeMap<>(summary);
    }

    /**
     * Returns the violations. A retry may reach another topic than its first attempt did, so a value may be in each topic once.
     *
     * @param stored the committed values of {@code ledger}, and of every topic that has had the name {@code orders}
     */
    List<String> check(Map<TopicPartition, List<String>> stored) {
        List<String> violations = new ArrayList<>();
        Map<String, Set<String>> places = new HashMap<>();
        stored.forEach((partition, values) -> values.stream()
                .collect(groupingBy(value -> value, counting()))
                .forEach((value, count) -> {
                    places.computeIfAbsent(value, first -> new HashSet<>())
                            .add(partition.topic().replaceFirst("-.*", "") + partition.partition());
                    if (count > 1) {
                        violations.add(value + " is stored " + count + " times in " + partition);
                    }
                }));
        places.forEach((value, found) -> {
            if (value.contains("-txn:") && found.size() != 3) {
                violations.add(value + " is a partial transaction in " + found);
            }
            if ("aborted".equals(outcomes.get(value)) || failedWithoutFaults.contains(value)) {
                violations.add(value + " is visible although it was reported as " + outcomes.get(value));
            }
        });
        outcomes.forEach((value, outcome) -> {
            if (outcome.matches("acknowledged|committed") && !places.containsKey(value)) {
                violations.add(value + " is missing although it was " + outcome);
            }
        });
        return violations;
    }
}
