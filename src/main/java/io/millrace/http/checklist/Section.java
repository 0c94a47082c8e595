package io.millrace.http.checklist;

import io.millrace.http.checklist.Checklist.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Collects the findings of one check. Confined to its request. */
final class Section {
    static final String RESTART = "run 'systemctl restart millrace' on one broker at a time.";

    private final String name;
    private final String summary;
    private final List<Finding> findings = new ArrayList<>();

    Section(String name, String summary) {
        this.name = name;
        this.summary = summary;
    }

    String name() {
        return name;
    }

    void add(String finding, String reason, String fix) {
        findings.add(new Finding(finding, reason, fix));
    }

    /** Adds one finding for all brokers that match, if any do. */
    void add(List<BrokerFacts> brokers, Predicate<BrokerFacts> matches, String finding, String reason, String fix) {
        List<BrokerFacts> affected = brokers.stream().filter(matches).toList();
        if (!affected.isEmpty()) {
            add(finding, "On " + names(affected) + ", " + reason, fix);
        }
    }

    /** Returns "broker 1" or "brokers 1, 3". */
    static String names(Collection<BrokerFacts> brokers) {
        return brokers.stream()
                .map(broker -> Integer.toString(broker.broker()))
                .collect(Collectors.joining(", ", brokers.size() == 1 ? "broker " : "brokers ", ""));
    }

    /** Returns the fix for configs that need a restart. */
    static String setAndRestart(String assignments) {
        return "Set " + assignments + " in millrace.properties, and " + RESTART;
    }

    Checklist.Check finish(Predicate<String> isMuted) {
        return new Checklist.Check(
                name,
                summary,
                findings.stream().filter(found -> !isMuted.test(found.name())).toList(),
                findings.stream().map(Finding::name).filter(isMuted).distinct().toList());
    }
}
