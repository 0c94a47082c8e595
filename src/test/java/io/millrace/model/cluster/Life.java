package io.millrace.model.cluster;

import static java.util.Objects.requireNonNull;

import io.millrace.model.state.TopicModel;
import io.millrace.model.state.Violation;
import io.millrace.testkit.Await;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** One topic name with its model and its clients, through deletions and re-creations. Owned by the thread of its sequence. */
public final class Life {
    /** The start of the name of every topic and group of a sequence. */
    public static final String PREFIX = "life";

    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("millrace.model.patience", 90));
    private static final AtomicInteger NAMES = new AtomicInteger();

    private final String topic = PREFIX + NAMES.incrementAndGet();
    private final Brokers brokers;
    private final Restarts restarts;
    private final Offsets offsets = new Offsets(this);
    private final Map<String, Object> states = new TreeMap<>();
    private final Set<String> topicsEverCreated = new TreeSet<>();
    private final Deque<AutoCloseable> cleanups = new ArrayDeque<>();
    private final List<String> trace = new ArrayList<>();
    private TopicModel model = new TopicModel();
    private int numbers;
    private long progressNanos = System.nanoTime();

    public Life(Brokers brokers, Restarts restarts) {
        this.brokers = brokers;
        this.restarts = restarts;
    }

    public String topic() {
        return topic;
    }

    public TopicPartition partition(int index) {
        return new TopicPartition(topic, index);
    }

    public int anyPartition(Random random) {
        // Partition 0 gets most of the steps, so that they interact.
        int any = random.nextInt(model.partitionCount());
        return random.nextBoolean() ? 0 : any;
    }

    public TopicModel model() {
        return model;
    }

    public Brokers brokers() {
        return brokers;
    }

    public Admin admin() {
        return brokers.admin();
    }

    public Offsets offsets() {
        return offsets;
    }

    public Http http(Random random) {
        return new Http(this, brokers.http(brokers.node(Action.oneOf(random, brokers.ids()))));
    }

    /** Returns a number that this sequence has not used, also not before a re-creation. */
    public int nextNumber() {
        return ++numbers;
    }

    /** Returns an action's state, which is created on first use and lasts until the topic is deleted. */
    @SuppressWarnings("unchecked") // Each name is used with one type.
    public <T> T state(String name, Callable<T> create) throws Exception {
        if (!states.containsKey(name)) {
            states.put(name, create.call());
        }
        return (T) requireNonNull(states.get(name));
    }

    /** Returns the states that actions have created, by name. */
    public Map<String, Object> states() {
        return Collections.unmodifiableMap(states);
    }

    /** Returns text that is in the value of each record of this sequence, and in no other. */
    public String signature() {
        return "\"of\":\"" + topic + "\"";
    }

    public Set<String> topicsEverCreated() {
        return Collections.unmodifiableSet(topicsEverCreated);
    }

    /** Registers work for {@link #end}, which runs it in reverse order. */
    public void onEnd(AutoCloseable cleanup) {
        cleanups.push(cleanup);
    }

    /** Runs the work for {@link #end} except its last part, which deletes the topic itself. */
    public void endDependents() throws Exception {
        while (cleanups.size() > 1) {
            cleanups.pop().close();
        }
    }

    /** Closes the clients, deletes the topics, and empties the model. */
    public void end() throws Exception {
        while (!cleanups.isEmpty()) {
            cleanups.pop().close();
        }
        states.clear();
        model = new TopicModel();
    }

    /** Creates a topic that lasts until {@link #end}, and returns its name. */
    public String create(NewTopic wanted) {
        createTemporary(wanted);
        topicsEverCreated.add(wanted.name());
        onEnd(() -> delete(wanted.name()));
        return wanted.name();
    }

    /** Creates a topic that the caller deletes. */
    public void createTemporary(NewTopic wanted) {
        retry(
                "a topic is created",
                TopicExistsException.class,
                () -> admin().createTopics(List.of(wanted)).all().get());
    }

    public void delete(String name) {
        retry(
                "a topic is deleted",
                UnknownTopicOrPartitionException.class,
                () -> admin().deleteTopics(List.of(name)).all().get());
    }

    /** Changes the configs of the topic and of the model. */
    public void configure(Map<String, String> configs) {
        log(new TreeMap<>(configs));
        configure(ConfigResource.Type.TOPIC, topic, configs);
        model.configure(configs);
    }

    public void configure(ConfigResource.Type type, String name, Map<String, String> configs) {
        retry("configs are changed", () -> alter(type, name, configs).get());
    }

    public Future<Void> alter(ConfigResource.Type type, String name, Map<String, String> configs) {
        List<AlterConfigOp> changes = configs.entrySet().stream()
                .map(config -> new AlterConfigOp(
                        new ConfigEntry(config.getKey(), config.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        return admin().incrementalAlterConfigs(Map.of(new ConfigResource(type, name), changes))
                .all();
    }

    public TopicPartitionInfo describe(int partition) {
        return get("the partition has a leader", () -> {
            TopicPartitionInfo found = requireNonNull(admin().describeTopics(List.of(topic))
                            .allTopicNames()
                            .get()
                            .get(topic))
                    .partitions()
                    .get(partition);
            expect(found.leader() != null && found.leader().id() > 0, found);
            return found;
        });
    }

    /** Makes the enclosing {@link #retry} try again, unless a condition holds. */
    public static void expect(boolean holds, Object evidence) {
        if (!holds) {
            throw new IllegalStateException(String.valueOf(evidence));
        }
    }

    /** Repeats an attempt until it throws no exception. A {@link Violation} is final. The time of a restart does not count. */
    public <T> T get(String rule, Callable<T> attempt) {
        long sinceNanos = System.nanoTime();
        int restartsBefore = restarts.completed().size();
        for (long backoffMs = 10; ; backoffMs = Math.min(2 * backoffMs, 300)) {
            try {
                return attempt.call();
            } catch (Exception notYet) {
                if (restarts.isInProgress() || restarts.completed().size() > restartsBefore) {
                    sinceNanos = System.nanoTime();
                    restartsBefore = restarts.completed().size();
                }
                if (Math.min(System.nanoTime() - sinceNanos, System.nanoTime() - progressNanos) > PATIENCE.toNanos()) {
                    brokers.dumpThreads(topic);
                    throw new Violation(rule, notYet);
                }
            }
            Await.passing(Duration.ofMillis(backoffMs));
        }
    }

    /** Restarts the time limit of the enclosing retry. */
    public void onProgress() {
        progressNanos = System.nanoTime();
    }

    public void retry(String rule, Await.Assertions attempt) {
        get(rule, () -> {
            attempt.check();
            return true;
        });
    }

    /** Retries an admin request for which the error {@code done} means that an earlier attempt succeeded. */
    public void retry(String rule, Class<? extends Exception> done, Await.Assertions attempt) {
        retry(rule, () -> {
            try {
                attempt.check();
            } catch (ExecutionException failed) {
                expect(done.isInstance(failed.getCause()), failed);
            }
        });
    }

    public void log(Object event) {
        trace.add(event.toString());
    }

    /** Returns what was logged since the last call. */
    public String drainLog() {
        String events = String.join("; ", trace);
        trace.clear();
        return events;
    }
}
