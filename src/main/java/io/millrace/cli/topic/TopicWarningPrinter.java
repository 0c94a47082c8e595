package io.millrace.cli.topic;

import io.millrace.cli.client.Topics;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.service.RetentionCapacity;
import io.millrace.metadata.service.ViewWarnings;
import io.millrace.metadata.topic.ScheduleTopics;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.errors.AuthorizationException;

/** Prints the warnings about views, masks, schedule topics and size limits, which Kafka's admin responses cannot carry. Confined to one command. */
record TopicWarningPrinter(Console console, Topics topics) {
    void afterCreation(String name, int partitions, Map<String, String> configs)
            throws InterruptedException, ExecutionException {
        print(ofView(name, configs));
        printRetentionWarning(name, Map.of(), configs);
        if (ScheduleSettings.isEnabled(configs)) {
            for (TopicDescription target : describeIfAllowed(ScheduleSettings.targetOf(configs))) {
                ScheduleTopics.partitioningWarning(
                                name, configs, partitions, target.partitions().size())
                        .ifPresent(this::print);
            }
        }
        Optional<String> mask = ViewWarnings.unconfirmedMask(name, ViewWarnings.addedMaskFields(Map.of(), configs));
        String source = configs.getOrDefault(ViewRegistration.OF, "").strip();
        if (mask.isPresent() && (source.isEmpty() || isEmpty(source))) {
            print(mask.get());
        }
    }

    void afterChange(String name, Config previous, Map<String, String> set, List<String> deleted)
            throws InterruptedException, ExecutionException {
        Map<String, String> before = values(previous.entries().stream()
                .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG));
        Map<String, String> after = new HashMap<>(before);
        after.putAll(set);
        deleted.forEach(after::remove);
        List<String> known = ofView(name, before);
        print(ofView(name, after).stream()
                .filter(warning -> !known.contains(warning))
                .toList());
        printRetentionWarning(name, before, after);
        print(ViewWarnings.ofTopicMask(name, before, after));
        Optional<String> mask = ViewWarnings.unconfirmedMask(name, ViewWarnings.addedMaskFields(before, after));
        if (mask.isPresent() && isEmpty(name)) {
            print(mask.get());
        }
    }

    private void printRetentionWarning(String name, Map<String, String> before, Map<String, String> after)
            throws InterruptedException {
        if (RetentionCapacity.KEYS.stream().allMatch(key -> Objects.equals(before.get(key), after.get(key)))) {
            return;
        }
        try {
            RetentionSpaceCheck.warning(topics, name, after).ifPresent(this::print);
        } catch (ExecutionException | CommandFailure unknown) {
            // The change has succeeded, and the caller may lack the permission to describe disks.
            console.printErr("Whether the disks can hold " + name
                    + " up to its size limit was not checked. The brokers log a warning if they cannot.");
        }
    }

    /** A topic whose offsets are unknown counts as empty. */
    private boolean isEmpty(String topic) throws InterruptedException, ExecutionException {
        return topics.recordCounts(describeIfAllowed(topic)).getOrDefault(topic, 0L) == 0;
    }

    private Collection<TopicDescription> describeIfAllowed(String topic)
            throws InterruptedException, ExecutionException {
        try {
            return topics.describeExisting(List.of(topic)).values();
        } catch (ExecutionException failed) {
            if (!(failed.getCause() instanceof AuthorizationException)) {
                throw failed;
            }
            return List.of();
        }
    }

    private List<String> ofView(String name, Map<String, String> configs)
            throws InterruptedException, ExecutionException {
        String topic = configs.getOrDefault(ViewRegistration.OF, "").strip();
        if (topic.isEmpty()) {
            return List.of();
        }
        try {
            return ViewWarnings.ofView(name, configs, values(topics.config(topic).entries().stream()));
        } catch (ExecutionException failed) {
            if (!(failed.getCause() instanceof AuthorizationException)) {
                throw failed;
            }
            return ViewWarnings.ofView(
                    name, configs, Map.of()); // The broker logs the warnings that depend on the topic.
        }
    }

    private static Map<String, String> values(Stream<ConfigEntry> entries) {
        return entries.filter(entry -> entry.value() != null)
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    private void print(List<String> warnings) {
        warnings.forEach(this::print);
    }

    private void print(String warning) {
        console.printErr("Warning: " + warning);
    }
}
