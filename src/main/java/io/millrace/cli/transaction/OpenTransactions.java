package io.millrace.cli.transaction;

import io.millrace.cli.client.OfflinePartitions;
import io.millrace.cli.client.OutageWatch;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.metadata.internaltopic.InternalTopics;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeProducersResult;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Queries partitions and coordinators for open transactions. Confined to its command. */
final class OpenTransactions {
    private final Admin admin;
    private final OutageWatch outages;

    OpenTransactions(Admin admin, OutageWatch outages) {
        this.outages = outages;
        this.admin = admin;
    }

    /** Partitions of the topics, or of all topics when none is named. */
    List<TopicPartition> partitions(Collection<String> topics) throws InterruptedException, ExecutionException {
        Collection<String> names = topics.isEmpty()
                ? admin.listTopics(new ListTopicsOptions().listInternal(true))
                        .names()
                        .get()
                : topics;
        List<TopicPartition> partitions = new ArrayList<>();
        admin.describeTopics(names)
                .allTopicNames()
                .get()
                .forEach((name, topic) -> topic.partitions()
                        .forEach(partition -> partitions.add(new TopicPartition(name, partition.partition()))));
        return partitions;
    }

    /** The result of a search, and the partitions whose leader did not respond. */
    record Search(List<OpenTransaction> open, List<TopicPartition> unavailable) {
        void requireComplete() {
            if (!unavailable.isEmpty()) {
                throw CommandFailure.failed(
                        "The transactions of " + OfflinePartitions.names(unavailable)
                                + " are unknown, because their leaders are down or did not respond. See 'millrace cluster status'.");
            }
        }
    }

    /** Returns all open transactions on these partitions. */
    List<OpenTransaction> find(Collection<TopicPartition> partitions) throws InterruptedException, ExecutionException {
        Search search = search(partitions);
        search.requireComplete();
        return search.open();
    }

    /** Like {@link #find}, but continues if a leader does not respond. */
    Search search(Collection<TopicPartition> partitions) throws InterruptedException, ExecutionException {
        Set<TopicPartition> offline = outages.partitionsToSkip();
        List<TopicPartition> online = partitions.stream()
                .filter(partition -> !offline.contains(partition))
                .toList();
        List<TopicPartition> unavailable = new ArrayList<>(partitions);
        unavailable.retainAll(offline);
        List<OpenTransaction> open = new ArrayList<>();
        DescribeProducersResult producers = admin.describeProducers(online);
        for (TopicPartition partition : online) {
            try {
                producers.partitionResult(partition).get().activeProducers().stream()
                        .filter(producer ->
                                producer.currentTransactionStartOffset().isPresent())
                        .forEach(producer -> open.add(new OpenTransaction(partition, producer)));
            } catch (ExecutionException failed) {
                if (failed.getCause() instanceof TimeoutException) {
                    unavailable.add(partition);
                } else {
                    throw failed;
                }
            }
        }
        return new Search(open, unavailable);
    }

    /** Returns the transactions that no coordinator knows about and that will therefore never complete. */
    List<OpenTransaction> findHanging(Collection<OpenTransaction> open)
            throws InterruptedException, ExecutionException {
        if (open.isEmpty()) {
            return List.of();
        }
        Map<OpenTransaction, String> live = transactionalIds(open);
        return stillOpen(open.stream().filter(each -> !live.containsKey(each)).toList());
    }

    /** Reads the partitions again, because a transaction that has just completed is unknown to its coordinator too. */
    List<OpenTransaction> stillOpen(List<OpenTransaction> earlier) throws InterruptedException, ExecutionException {
        if (earlier.isEmpty()) {
            return List.of();
        }
        Set<Start> current = find(
                        earlier.stream().map(OpenTransaction::partition).collect(Collectors.toSet()))
                .stream()
                .map(Start::of)
                .collect(Collectors.toSet());
        return earlier.stream().filter(each -> current.contains(Start.of(each))).toList();
    }

    /** The position of a transaction's first record, which identifies it. */
    private record Start(TopicPartition partition, long offset) {
        static Start of(OpenTransaction open) {
            return new Start(open.partition(), open.startOffset());
        }
    }

    /** Returns the transactional ID of each of these transactions that a coordinator is going to complete. */
    Map<OpenTransaction, String> transactionalIds(Collection<OpenTransaction> open)
            throws InterruptedException, ExecutionException {
        requireAllCoordinators();
        Set<Long> producerIds =
                open.stream().map(each -> each.producer().producerId()).collect(Collectors.toSet());
        List<String> ids =
                admin
                        .listTransactions(new ListTransactionsOptions().filterProducerIds(producerIds))
                        .all()
                        .get()
                        .stream()
                        .map(TransactionListing::transactionalId)
                        .toList();
        Map<Long, List<OpenTransaction>> byProducer = open.stream()
                .collect(Collectors.groupingBy(each -> each.producer().producerId()));
        Map<OpenTransaction, String> live = new HashMap<>();
        admin.describeTransactions(ids).all().get().forEach((id, transaction) -> {
            for (OpenTransaction each : byProducer.getOrDefault(transaction.producerId(), List.of())) {
                if (transaction.topicPartitions().contains(each.partition())) {
                    live.put(each, id);
                }
            }
        });
        return live;
    }

    /** Fails if the state topic is hidden from the caller, who then cannot notice an offline coordinator. */
    void requireVisibleCoordinators() throws InterruptedException, ExecutionException {
        try {
            admin.describeTopics(List.of(InternalTopics.TRANSACTION_STATE))
                    .allTopicNames()
                    .get();
        } catch (ExecutionException failure) {
            if (!(failure.getCause() instanceof UnknownTopicOrPartitionException)) {
                throw failure;
            }
        }
    }

    /** No broker lists the transactions of an offline coordinator, so they would all appear to be hanging. */
    private void requireAllCoordinators() throws InterruptedException, ExecutionException {
        String topic = InternalTopics.TRANSACTION_STATE;
        if (!admin.listTopics(new ListTopicsOptions().listInternal(true))
                .names()
                .get()
                .contains(topic)) {
            return;
        }
        List<String> offline = admin.describeTopics(List.of(topic)).allTopicNames().get().values().stream()
                .flatMap(description -> description.partitions().stream())
                .filter(partition ->
                        partition.leader() == null || partition.leader().isEmpty())
                .map(partition -> topic + "-" + partition.partition())
                .toList();
        if (!offline.isEmpty()) {
            throw CommandFailure.failed(
                    "Cannot determine whether a transaction is hanging while transaction coordinators are offline: "
                            + DisplayFormat.names(offline) + ". Start their brokers and retry.");
        }
    }
}
