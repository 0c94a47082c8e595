package io.millrace.http.checklist;

import io.millrace.common.text.Amounts;
import io.millrace.http.checklist.Checklist.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Collects the findings of one check. Confined to its request. */
final class Section {
    static final String RESTART = "run 'systemctl restart millrace' on one broker at a time.";
    private static final int MAX_LISTED_TOPICS = 10;

    private final String name;
    private final StringBuilder summary;
    private final List<Finding> findings = new ArrayList<>();
    private final Set<String> muted = new TreeSet<>();
    private final Set<String> faults = new HashSet<>();
    private boolean complete = true;

    Section(String name, String summary) {
        this.name = name;
        this.summary = new StringBuilder(summary);
    }

    String name() {
        return name;
    }

    void add(String finding, String reason, String fix) {
        findings.add(new Finding(finding, reason, fix));
    }

    /** Adds a finding that is a failure and not a choice, so that no mute can accept it. */
    void addFault(String finding, String reason, String fix) {
        faults.add(finding);
        add(finding, reason, fix);
    }

    /** Adds one finding for all brokers that match, if any do. */
    void add(List<BrokerFacts> brokers, Predicate<BrokerFacts> matches, String finding, String reason, String fix) {
        List<BrokerFacts> affected = brokers.stream().filter(matches).toList();
        if (!affected.isEmpty()) {
            add(finding, "On " + names(affected) + ", " + reason, fix);
        }
    }

    /** Adds one finding for all these topics, if there are any. The fix is for the first one. */
    void addTopics(List<String> topics, String finding, String reason, UnaryOperator<String> fix) {
        if (!topics.isEmpty()) {
            int listed = Math.min(topics.size(), MAX_LISTED_TOPICS);
            String list = String.join(", ", topics.subList(0, listed))
                    + (listed < topics.size() ? " and " + Amounts.count(topics.size() - listed) + " more" : "");
            add(
                    finding,
                    (topics.size() == 1 ? "In topic " : "In topics ") + list + ", " + reason,
                    fix.apply(topics.get(0)));
        }
    }

    void addMuted(String finding) {
        muted.add(finding);
    }

    /** Records that something could not be examined, so that the absence of findings proves nothing. */
    Section markIncomplete() {
        complete = false;
        return this;
    }

    void markUnchecked(int broker) {
        summary.append(" Broker ").append(broker).append(" was not checked.");
        markIncomplete();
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
        Predicate<String> isAccepted = isMuted.and(finding -> !faults.contains(finding));
        findings.stream().map(Finding::name).filter(isAccepted).forEach(muted::add);
        return new Checklist.Check(
                name,
                summary.toString(),
                complete,
                findings.stream()
                        .filter(found -> !isAccepted.test(found.name()))
                        .toList(),
                List.copyOf(muted));
    }
}
