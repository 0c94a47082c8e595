package io.millrace.fault;

import io.millrace.fault.history.RegisterHistory;
import io.millrace.fault.history.RegisterHistory.Attempt;
import io.millrace.fault.history.Verdict;
import io.millrace.fault.history.Violation;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FeatureScenarios;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.admin.Admin;

/**
 * Clients that change all kinds of things that a cluster keeps beside plain records, and remember what was acknowledged. Owned by one
 * thread; changes on one thread for each kind.
 */
final class WatchedRegisters implements AutoCloseable {
    private static final int KEYS = 5;
    private static final int PRINTED_FAILURES = 5;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Opened registers;
    private final Map<String, RegisterHistory> histories = new TreeMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicInteger failures = new AtomicInteger();
    private final LongSupplier now;
    private final Duration pause;
    private volatile boolean stopping;

    /**
     * Begins.
     *
     * @param now tells a time that {@link #check} understands
     * @param pause between two changes of a kind
     */
    WatchedRegisters(String bootstrap, List<String> https, LongSupplier now, Duration pause) throws Exception {
        this.now = now;
        this.pause = pause;
        RecordRegisters.prepare(bootstrap);
        this.registers = Opened.of(bootstrap, https);
        registers.all().forEach((name, register) -> {
            RegisterHistory history = new RegisterHistory(name);
            histories.put(name, history);
            Thread thread = new Thread(() -> change(register, history), "watched " + name);
            threads.add(thread);
            thread.start();
        });
    }

    /** All registers of a cluster, as clients have them. */
    private record Opened(Admin admin, Map<String, Register> all) implements AutoCloseable {
        static Opened of(String bootstrap, List<String> https) {
            Admin admin = Clients.admin(bootstrap);
            Map<String, Register> all = new TreeMap<>(AdminRegisters.of(admin));
            if (!bootstrap.startsWith("127.") && !bootstrap.startsWith("localhost")) {
                all.remove("users"); // Brokers reject passwords that cross a network without TLS.
            }
            FeatureScenarios.of(FaultLoads.class).forEach(feature -> all.putAll(feature.registers(admin)));
            all.putAll(RecordRegisters.of(bootstrap, https));
            return new Opened(admin, all);
        }

        @Override
        public void close() {
            all.values().forEach(Register::close);
            admin.close();
        }
    }

    private void change(Register register, RegisterHistory history) {
        int[] lives = new int[KEYS];
        for (int number = 1; !stopping; number++) {
            int place = number % KEYS;
            String key = place + "-" + lives[place];
            String value = register.next(history.latest(key), number);
            Attempt attempt = history.begin(key, value, now.getAsLong());
            try {
                register.put(key, value);
                attempt.done(now.getAsLong());
            } catch (Exception | AssertionError unknown) {
                if (failures.incrementAndGet() <= PRINTED_FAILURES) {
                    System.out.println(
                            Thread.currentThread().getName() + ": a change has an unknown outcome: " + unknown);
                }
                lives[place]++; // It may be done later, so nothing else may be said about this key.
            }
            Await.passing(pause);
        }
    }

    /** Compares what a cluster keeps, which may take a moment to know it, with what was acknowledged up to a time. */
    List<Violation> check(String bootstrap, List<String> https, long at) {
        return check(bootstrap, https, (history, present) -> history.check(present, at));
    }

    /** As {@link #check}, of one whose disks are as they were at that time. */
    List<Violation> checkEnded(String bootstrap, List<String> https, long at) {
        return check(bootstrap, https, (history, present) -> history.checkEnded(present, at));
    }

    private interface Comparison {
        List<Violation> of(RegisterHistory history, Map<String, String> present);
    }

    private List<Violation> check(String bootstrap, List<String> https, Comparison comparison) {
        try (Opened there = Opened.of(bootstrap, https)) {
            List<Violation> violations = new ArrayList<>();
            there.all()
                    .forEach((name, register) ->
                            violations.addAll(check(name, register, histories.get(name), comparison)));
            return violations;
        }
    }

    private static List<Violation> check(
            String name, Register register, RegisterHistory history, Comparison comparison) {
        AtomicReference<List<Violation>> latest = new AtomicReference<>(List.of());
        try {
            Await.until("what was acknowledged of " + name + " is there", PATIENCE, () -> {
                latest.set(comparison.of(history, register.read()));
                return latest.get().isEmpty();
            });
            return List.of();
        } catch (AssertionError never) {
            if (latest.get().isEmpty()) {
                throw never; // Nobody could read it, which says nothing of what is there.
            }
            return latest.get();
        }
    }

    /** Stops changing, and judges what is there. */
    Verdict stopAndJudge(String bootstrap, List<String> https) {
        stop();
        long acknowledged = histories.values().stream()
                .mapToLong(RegisterHistory::acknowledged)
                .sum();
        System.out.printf("%s changes acknowledged, %s given up%n", acknowledged, failures.get());
        List<Violation> untested = histories.entrySet().stream()
                .filter(register -> register.getValue().acknowledged() == 0)
                .map(register ->
                        new Violation(Violation.Kind.UNTESTED, register.getKey(), "no change was acknowledged"))
                .toList();
        return new Verdict(acknowledged, Map.of(), List.of())
                .and(untested)
                .and(check(bootstrap, https, now.getAsLong()));
    }

    void stop() {
        stopping = true;
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        stop();
        registers.close();
    }
}
