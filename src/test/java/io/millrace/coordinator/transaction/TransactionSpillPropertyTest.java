package io.millrace.coordinator.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicPartition;
import io.millrace.common.file.HeapPages;
import io.millrace.common.memory.HeapUse;
import io.millrace.coordinator.Command;
import io.millrace.coordinator.CoordinatorDriver.Pending;
import io.millrace.coordinator.TestHeap;
import io.millrace.coordinator.transaction.ListTransactions.Listed;
import io.millrace.testkit.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;

/**
 * A coordinator with a tiny heap, tiny pages and colliding hashes must respond like one that never spills, and hold what a map
 * built from its log holds. Its disk fills up, its appends fail, and it is reloaded.
 */
class TransactionSpillPropertyTest {
    private static final long LIMIT_BYTES = 24_000;
    private static final int IDS = 120;
    private static final int MAX_OPEN = 4;
    private static final int STEPS = 2_500;
    private static final long EXPIRATION_MS = TransactionDriver.SETTINGS.idExpirationMs();
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final TestHeap heap =
            TestHeap.of(HeapUse.TRANSACTIONS, LIMIT_BYTES, TransactionCoordinator.RESERVED_PERCENT);
    private final HeapPages pages = new HeapPages(4 * SpilledTransactions.ROW_LONGS);
    private final TransactionDriver spilling =
            new TransactionDriver(heap.heap(), new TransactionSpill(pages, id -> id.hashCode() % 40));
    private final TransactionDriver unbounded = new TransactionDriver();

    /** The durable state, from the first {@link #modelEvents} events of the log. */
    private final Map<String, Transaction> model = new HashMap<>();

    private final Map<String, List<ProducerIdentity>> producers = new HashMap<>();
    private final List<Responses> waiting = new ArrayList<>();
    private Random random = new Random(0);
    private int modelEvents;
    private boolean diskFull;
    private int maxPages;

    private record Responses(Pending<?> actual, Pending<?> expected) {}

    @RepeatedTest(4)
    void behavesLikeACoordinatorThatNeverSpills(RepetitionInfo repetition) {
        random = Seeds.random("TransactionSpillPropertyTest", repetition.getCurrentRepetition());

        for (int step = 0; step < STEPS; step++) {
            step();
            updateModel();
            compareResponses();
            maxPages = Math.max(maxPages, pages.inUse());
            assertThat(heap.account().usedBytes()).isLessThanOrEqualTo(LIMIT_BYTES);
            if (step % 10 == 0) {
                assertThat(TransactionDriver.stateOf(spilling.machine()))
                        .isEqualTo(model)
                        .isEqualTo(TransactionDriver.stateOf(unbounded.machine()));
            }
        }
        setDiskFull(false);
        advance(TransactionDriver.SETTINGS.maxTimeoutMs());
        advance(2 * EXPIRATION_MS);

        assertThat(maxPages).as("pages used").isGreaterThan(10);
        assertThat(model).isEmpty();
        assertThat(pages.inUse()).isZero();
        assertThat(heap.account().usedBytes()).isZero();
    }

    private void step() {
        int dice = random.nextInt(1_000);
        if (dice < 4) {
            setDiskFull(false);
            spilling.failOver();
            unbounded.failOver();
        } else if (dice < 8) {
            failAppend();
        } else if (dice < 16) {
            setDiskFull(!diskFull);
        } else if (dice < 30) {
            advance(random.nextLong(EXPIRATION_MS / 2));
        } else if (dice < 60) {
            advance(random.nextInt(3));
        } else if (dice < 90) {
            list();
        } else if (dice < 300) {
            writeMarkers();
        } else {
            request();
        }
    }

    private void request() {
        if (diskFull) {
            writeMarkers(); // A deferred command that is rejected later could not be withheld from the other
            // coordinator.
        }
        List<String> open = model.entrySet().stream()
                .filter(entry -> !entry.getValue().state().isIdle())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        boolean ofOpen = open.size() >= MAX_OPEN || (!open.isEmpty() && random.nextInt(4) == 0);
        String id = ofOpen ? open.get(random.nextInt(open.size())) : randomId();
        ProducerIdentity producer = randomProducer(id);
        int version = random.nextBoolean() ? 0 : Transaction.EPOCH_FOR_EACH;
        int dice = random.nextInt(10);
        if (dice < 5 && !(diskFull && open.contains(id))) {
            send(new InitProducer(
                    id, 60_000, dice < 3 ? Optional.empty() : Optional.of(producer), spilling.nextFreshProducerId()));
        } else if (dice < 7) {
            send(new AddPartitions(id, producer, List.of(ORDERS), version, false));
        } else if (dice < 9) {
            send(new EndTransaction(id, producer, random.nextBoolean(), version, OptionalLong.empty(), topic -> false));
        } else {
            send(new DescribeTransaction(id));
        }
    }

    /** Some IDs take several rows, and some are not ASCII. */
    private String randomId() {
        int number = random.nextInt(IDS);
        return "sink-" + number + (number % 4 == 0 ? "-".repeat(number + 20) : number % 7 == 0 ? "-日本" : "");
    }

    /** Returns the current producer of an ID, or one of its recent zombies. */
    private ProducerIdentity randomProducer(String id) {
        List<ProducerIdentity> known = producers.getOrDefault(id, List.of(ProducerIdentity.first(1)));
        return known.get(Math.max(0, known.size() - 1 - Math.max(0, random.nextInt(5) - 2)));
    }

    private <R> void send(Command<R> command) {
        int events = spilling.log().size();
        Pending<R> actual = spilling.send(command);
        if (diskFull && actual.refused().equals(Optional.of(Reason.COORDINATOR_NOT_AVAILABLE))) {
            assertThat(spilling.log()).hasSize(events);
        } else {
            waiting.add(new Responses(actual, unbounded.send(command)));
        }
    }

    private void compareResponses() {
        waiting.removeIf(responses -> {
            assertThat(responses.actual().waits())
                    .isEqualTo(responses.expected().waits());
            if (!responses.actual().waits()) {
                assertThat(responses.actual().outcome())
                        .isEqualTo(responses.expected().outcome());
            }
            return !responses.actual().waits();
        });
    }

    private void failAppend() {
        setDiskFull(false);
        int kept = spilling.log().size();
        request();
        spilling.failAppend(kept);
        unbounded.failAppend(kept);
    }

    private void setDiskFull(boolean full) {
        writeMarkers();
        diskFull = full;
        pages.limit(full ? random.nextInt(pages.inUse() + 3) : Integer.MAX_VALUE);
        advance(TransactionMemory.SPILL_RETRY_MS);
    }

    private void writeMarkers() {
        while (!spilling.effects().isEmpty()) {
            spilling.writeMarkers();
            unbounded.writeMarkers();
        }
        updateModel();
    }

    private void advance(long byMs) {
        if (diskFull && byMs > TransactionMemory.SPILL_RETRY_MS) {
            setDiskFull(false); // Days of retries would take too long.
        }
        Map<String, Transaction> before = Map.copyOf(model);
        spilling.advanceMs(byMs);
        unbounded.advanceMs(byMs);
        updateModel();
        before.forEach((id, transaction) -> {
            long idleMs = spilling.nowMs() - transaction.updatedMs();
            if (idleMs < EXPIRATION_MS) {
                assertThat(model).as("not expired").containsKey(id);
            }
        });
        writeMarkers();
        if (byMs > TransactionDriver.SETTINGS.expiryCheckIntervalMs()) {
            long oldestMs = spilling.nowMs() - EXPIRATION_MS - TransactionDriver.SETTINGS.expiryCheckIntervalMs();
            assertThat(model.values()).allMatch(transaction -> transaction.updatedMs() > oldestMs);
        }
    }

    private void list() {
        Set<TransactionState> states = random.nextBoolean()
                ? Set.of()
                : Set.of(TransactionState.ofStored(random.nextInt(6)).orElseThrow());
        String digit = Integer.toString(random.nextInt(10));
        int limit = random.nextInt(20);
        List<Listed> matching = model.entrySet().stream()
                .map(entry -> new Listed(entry.getKey(), entry.getValue()))
                .filter(listed -> states.isEmpty() || states.contains(listed.state()))
                .filter(listed -> !listed.transactionalId().contains(digit))
                .sorted(ListTransactions.ORDER)
                .toList();

        ListTransactions.Reply reply = spilling.send(
                        new ListTransactions(states, Set.of(), -1, Optional.empty(), id -> !id.contains(digit), limit))
                .reply();

        assertThat(reply.transactions())
                .isEqualTo(matching.stream().limit(limit).toList());
        assertThat(reply.omitted()).isEqualTo(Math.max(0, matching.size() - limit));
    }

    private void updateModel() {
        for (; modelEvents < spilling.log().size(); modelEvents++) {
            TransactionEvent event = spilling.log().get(modelEvents);
            model.remove(event.transactionalId());
            if (event instanceof TransactionEvent.Stored stored) {
                model.put(stored.transactionalId(), stored.transaction());
                List<ProducerIdentity> known =
                        producers.computeIfAbsent(stored.transactionalId(), id -> new ArrayList<>());
                if (!known.contains(stored.transaction().afterwards())) {
                    known.add(stored.transaction().afterwards());
                }
            }
        }
    }
}
