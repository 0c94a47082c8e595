package io.millrace.service;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterView;
import io.millrace.monitoring.clients.ClientRegistry;
import io.millrace.monitoring.clients.ClientRegistry.Listing;
import io.millrace.monitoring.clients.ClientSnapshot;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Names the clients that a restore may stop, and those that it has stopped. Thread-safe because it has no mutable state. */
public record RestoredProducers(Vertx vertx, ClientRegistry clients, ClusterView cluster, PeerCalls peers) {
    private static final PeerRequest<String, List<String>> PRODUCERS = new PeerRequest<>("topic-producers") {};
    private static final long TIMEOUT_MS = 2_000;
    private static final int MAX_NAMED = 10;

    public Future<Void> serve() {
        return peers.serve(
                PRODUCERS,
                topic -> connected(client -> client.topics().stream()
                                .anyMatch(traffic -> traffic.topic().equals(topic) && traffic.lastProduceMs() != null))
                        .map(Outcome::done));
    }

    /** Returns the warning of a restore under the same name; empty if no producer of the topic is connected to any broker. */
    Future<Optional<String>> warning(String topic) {
        return peers.callEach(cluster.image().reachableNodeIds(), PRODUCERS, topic, TIMEOUT_MS)
                .map(responses -> list(responses.values().stream()
                                .flatMap(List::stream)
                                .toList())
                        .map(names -> "These producers of " + topic
                                + " need a restart if their sends fail with PRODUCER_FENCED: " + names + "."));
    }

    /** Returns this broker's clients that a restored partition has rejected since a time. A Produce response has this error for no other reason. */
    public Future<Optional<String>> stoppedSince(long timeMs) {
        return cluster.image().deletions().restored().isEmpty()
                ? Future.succeededFuture(Optional.empty())
                : connected(client -> client.errors().stream()
                                .anyMatch(error -> error.api().equals("Produce")
                                        && error.error().equals("PRODUCER_FENCED")
                                        && error.lastMs() >= timeMs))
                        .map(RestoredProducers::list);
    }

    private Future<List<String>> connected(Predicate<ClientSnapshot> selected) {
        return clients.list(vertx.getOrCreateContext())
                .map(Listing::clients)
                .map(all -> all.stream()
                        .filter(client -> client.connections() > 0 && selected.test(client))
                        .map(ClientSnapshot::key)
                        .map(key -> "'" + key.clientId() + "' on " + key.host()
                                + (key.softwareName().isEmpty() ? "" : " (" + key.softwareName() + ")"))
                        .toList());
    }

    private static Optional<String> list(List<String> names) {
        List<String> all = names.stream().distinct().sorted().toList();
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(String.join(", ", all.subList(0, Math.min(MAX_NAMED, all.size())))
                        + (all.size() > MAX_NAMED ? " and " + (all.size() - MAX_NAMED) + " more" : ""));
    }
}
