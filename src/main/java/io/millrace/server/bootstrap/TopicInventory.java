package io.millrace.server.bootstrap;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.file.FileReplacement;
import io.millrace.common.file.PrimaryLogDirectory;
import io.millrace.log.directory.LogManager;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.delta.TopicDelta;
import io.millrace.metadata.runtime.ImageListener;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the topics that this process has applied, in a file in the primary log directory. The next startup uses it to
 * distinguish a lost log from one that was never created, and to find the topics that were acknowledged without an fsync,
 * whatever their config is by then. Subscribe it after partition hosting. Images are applied sequentially.
 */
public final class TopicInventory implements ImageListener {
    private static final Logger log = LoggerFactory.getLogger(TopicInventory.class);
    private static final String FILE = PrimaryLogDirectory.TOPIC_INVENTORY;
    private static final String HEADER = "0\n";
    private static final Pattern LINE = Pattern.compile("(\\S+) (\\d{1,9}) (flushed|unflushed)");
    private static final int MIN_LINES_TO_COMPACT = 1_000;

    private final Vertx vertx;
    private final BrokerConfig startup;
    private final Path file;
    private final Predicate<TopicPartition> exists;
    private final Set<TopicId> unflushed = new HashSet<>();

    /** The first partition of a topic whose log could not be created. Each image checks it again. */
    private final Map<TopicId, Integer> uncreated = new HashMap<>();

    /** How many more lines are appended before the file is rewritten. Negative if it must be rewritten. */
    private int linesLeft = -1;

    /**
     * What a process knew of a topic.
     *
     * @param partitions the number of leading partitions whose local replicas all had a log
     * @param unflushed whether {@code flush.before.ack} was false at any time
     */
    public record Entry(int partitions, boolean unflushed) {
        static final Entry UNKNOWN_TOPIC = new Entry(0, false);
    }

    public TopicInventory(Vertx vertx, BrokerConfig startup, LogManager logs) {
        this(vertx, startup, name -> logs.log(name).isPresent() || logs.isUnreadable(name));
    }

    TopicInventory(Vertx vertx, BrokerConfig startup, Predicate<TopicPartition> exists) {
        this.exists = exists;
        this.vertx = vertx;
        this.startup = startup;
        this.file = fileOf(startup);
    }

    private static Path fileOf(BrokerConfig config) {
        return config.primaryLogDir().resolve(FILE);
    }

    /** Returns the previous process's inventory; empty if it is missing or corrupt. An incomplete last line is ignored. */
    public static Optional<Map<TopicId, Entry>> read(BrokerConfig config) throws IOException {
        Path file = fileOf(config);
        String text = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        if (!text.startsWith(HEADER)) {
            return Optional.empty();
        }
        Map<TopicId, Entry> entries = new HashMap<>();
        for (String line : text.substring(HEADER.length(), text.lastIndexOf('\n') + 1)
                .lines()
                .toList()) {
            Matcher fields = LINE.matcher(line);
            Optional<TopicId> id = fields.matches() ? TopicId.parse(fields.group(1)) : Optional.empty();
            if (id.isEmpty()) {
                log.warn("Ignoring {}, which is corrupt. Every missing log counts as lost", file);
                return Optional.empty();
            }
            entries.put(
                    id.get(),
                    new Entry(Integer.parseInt(fields.group(2)), fields.group(3).equals("unflushed")));
        }
        return Optional.of(entries);
    }

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        delta.deletedTopics().forEach(topic -> unflushed.remove(topic.id()));
        delta.deletedTopics().forEach(topic -> uncreated.remove(topic.id()));
        if (uncreated.entrySet().stream()
                .anyMatch(
                        entry -> !lacksLog(delta.current().topic(entry.getKey()).orElseThrow(), entry.getValue()))) {
            linesLeft = -1;
        }
        boolean due = linesLeft < 0
                || delta.brokerConfigsChanged()
                || delta.changedTopics().stream().anyMatch(TopicInventory::affectsEntry);
        return due
                ? vertx.executeBlocking(
                        () -> {
                            record(delta);
                            return null;
                        },
                        false)
                : Future.succeededFuture();
    }

    private static boolean affectsEntry(TopicDelta topic) {
        return topic.configChanged()
                || topic.previous()
                                .map(previous -> previous.partitions().size())
                                .orElse(0)
                        != topic.current().partitions().size();
    }

    private void record(MetadataDelta delta) {
        ClusterImage image = delta.current();
        try {
            if (linesLeft < 0 || delta.brokerConfigsChanged() || !Files.exists(file)) {
                linesLeft = Math.max(MIN_LINES_TO_COMPACT, image.topicsById().size());
                FileReplacement.write(
                        file,
                        StandardCharsets.UTF_8.encode(
                                HEADER + lines(image, image.topicsById().values())),
                        FileReplacement.Durability.FULL);
            } else {
                List<TopicRegistration> changed = delta.changedTopics().stream()
                        .filter(TopicInventory::affectsEntry)
                        .map(TopicDelta::current)
                        .toList();
                linesLeft -= changed.size();
                Files.writeString(file, lines(image, changed), StandardOpenOption.APPEND);
                FileReplacement.fsync(file);
            }
        } catch (IOException failed) {
            log.warn("Cannot write {}, and will retry with the next metadata change: {}", file, failed.toString());
            linesLeft = -1;
        }
    }

    private boolean lacksLog(TopicRegistration topic, int partition) {
        return topic.partitions().get(partition).replicas().contains(startup.nodeId())
                && !exists.test(new TopicPartition(topic.name(), partition));
    }

    private int countCreated(TopicRegistration topic) {
        for (int partition = 0; partition < topic.partitions().size(); partition++) {
            if (lacksLog(topic, partition)) {
                uncreated.put(topic.id(), partition);
                return partition;
            }
        }
        uncreated.remove(topic.id());
        return topic.partitions().size();
    }

    private String lines(ClusterImage image, Collection<TopicRegistration> topics) {
        Predicate<TopicRegistration> flushes = flushesBeforeAck(startup, image);
        StringBuilder lines = new StringBuilder();
        for (TopicRegistration topic : topics) {
            if (!flushes.test(topic)) {
                unflushed.add(topic.id());
            }
            lines.append(topic.id())
                    .append(' ')
                    .append(countCreated(topic))
                    .append(unflushed.contains(topic.id()) ? " unflushed\n" : " flushed\n");
        }
        return lines.toString();
    }

    /** Resolves {@code flush.before.ack} without resolving each topic's whole config. */
    static Predicate<TopicRegistration> flushesBeforeAck(BrokerConfig startup, ClusterImage image) {
        String byDefault = Boolean.toString(TopicConfig.of(EffectiveConfigs.ofBroker(startup, image), Map.of())
                .flushBeforeAck());
        return topic -> Boolean.parseBoolean(
                topic.overrides().getOrDefault("flush.before.ack", byDefault).trim());
    }
}
