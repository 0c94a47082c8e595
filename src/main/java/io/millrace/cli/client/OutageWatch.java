package io.millrace.cli.client;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.ExitCode;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds outages for a command that uses Kafka's clients, which retry silently until they time out. A command gives up
 * early only on what the brokers themselves report: a lost quorum, or a partition without a leader. The {@link
 * WaitPolicy} can make it wait even then. Confined to its command; the background check changes no field.
 */
public final class OutageWatch {
    private static final Logger log = LoggerFactory.getLogger(OutageWatch.class);
    private static final int PROBE_TIMEOUT_MS = 3_000;

    /** How long a broker may lag behind the fastest one if it is only avoided, or is already known to be missing. */
    private static final long SHORT_GRACE_MS = 250;

    private static final long WARNING_DELAY_MS = 750;
    private static final long LEADER_ELECTION_MS = 750;
    private static final long QUORUM_RECHECK_MS = 5_000;
    private static final long QUORUM_POLL_MS = 250;

    /** A broker fails a change after this long without a quorum, whatever the request's timeout. */
    private static final long BROKER_QUORUM_WAIT_MS = 15_000;

    private final Time time = Time.SYSTEM;
    private final ClientOptions client;
    private final OutageWarnings warnings;
    private Optional<ClusterCheck> cluster = Optional.empty();
    private List<Node> bootstrapNodes = List.of();
    private long checkedAtMs;
    private @Nullable PartitionLeaders leaders;

    OutageWatch(ClientOptions client, OutageWarnings warnings) {
        this.client = client;
        this.warnings = warnings;
    }

    /**
     * Checks the cluster through its bootstrap addresses, and fails if they stay silent until the timeout.
     *
     * @return the addresses that are not silent; empty if the check was impossible
     */
    List<Node> connect(List<InetSocketAddress> addresses) {
        List<Node> bootstrap = new ArrayList<>();
        addresses.forEach(
                address -> bootstrap.add(new Node(-1 - bootstrap.size(), address.getHostString(), address.getPort())));
        bootstrapNodes = List.copyOf(bootstrap);
        Optional<BrokerProbe.Responses> responses = probe(client.timeoutMs(), probe -> {
            probe.onSilence(() -> warnings.warn(OutageMessages.silent(client.bootstrap())));
            return probe.ask(bootstrap, ClusterCheck.request(), SHORT_GRACE_MS);
        });
        responses.filter(found -> found.received().isEmpty()).ifPresent(this::failIfConclusive);
        cluster = responses
                .flatMap(ClusterCheck::of)
                .map(check -> check.quorumLost() ? recheck(check, SHORT_GRACE_MS) : check);
        checkedAtMs = time.hiResClockMs();
        warnIfStillRunning();
        responses.ifPresent(found -> bootstrap.removeAll(found.silent()));
        return cluster.isEmpty() ? List.of() : bootstrap;
    }

    /** Another attempt by the command's own client would count as a second failed login, or double the timeout. */
    private void failIfConclusive(BrokerProbe.Responses responses) {
        if (responses.rejection().isPresent()) {
            throw responses.rejection().get();
        }
        if (!responses.silent().isEmpty()) {
            throw CommandFailure.failed(
                    "Timed out after " + client.timeoutMs() / 1_000 + " s. "
                            + OutageMessages.silent(client.bootstrap()),
                    new TimeoutException("No response to DescribeCluster"));
        }
    }

    /** Looks for an outage in the background, unless the command ends first. */
    void warnIfStillRunning() {
        cluster.ifPresent(check -> warnings.warnAfter(WARNING_DELAY_MS, () -> diagnose(check)));
    }

    /** Returns the ID of a broker that responds, if the cluster has others that might not. */
    Optional<Integer> preferredBroker() {
        return cluster.filter(check -> check.brokers().size() > 1).flatMap(ClusterCheck::sourceId);
    }

    /** Returns the IDs of the brokers that are not fenced and respond. The caller reports the others, so warnings end. */
    public Set<Integer> responding(Collection<Node> brokers) {
        warnings.close();
        cluster = cluster.map(check -> check.quorumLost() ? check : recheck(check, OutageWarnings.SILENCE_MS));
        Set<Integer> unresponsive = cluster.map(ClusterCheck::unresponsive).orElse(Set.of());
        return brokers.stream()
                .filter(broker -> !broker.isFenced() && !unresponsive.contains(broker.id()))
                .map(Node::id)
                .collect(Collectors.toSet());
    }

    /** Returns whether the quorum is lost, and the command does not wait for it. */
    boolean failsFast() {
        return !client.waitsThroughOutages() && quorumLoss().isPresent();
    }

    private Optional<String> quorumLoss() {
        refreshLostQuorum();
        return cluster.filter(ClusterCheck::quorumLost).flatMap(ClusterCheck::problem);
    }

    private void refreshLostQuorum() {
        if (cluster.filter(ClusterCheck::quorumLost).isPresent()
                && time.hiResClockMs() - checkedAtMs > QUORUM_RECHECK_MS) {
            cluster = cluster.map(check -> recheck(check, SHORT_GRACE_MS));
            checkedAtMs = time.hiResClockMs();
        }
    }

    /** Delays a change without a quorum by the part of the timeout that the broker would not wait itself. */
    void awaitQuorum() {
        long deadlineMs = time.hiResClockMs() + client.timeoutMs() - BROKER_QUORUM_WAIT_MS;
        while (time.hiResClockMs() < deadlineMs && quorumLoss().isPresent()) {
            warnIfQuorumIsLost();
            time.sleep(QUORUM_POLL_MS);
        }
    }

    /** Ends a wait that has no timeout of its own, but only if an outage explains it. Call it repeatedly. */
    public void failIfOutageOutlastsTimeout(String outcome) {
        if (time.hiResClockMs() - checkedAtMs > client.timeoutMs()) {
            cluster.flatMap(this::diagnose).ifPresent(cause -> {
                throw CommandFailure.failed(outcome + " " + cause);
            });
            checkedAtMs = time.hiResClockMs();
        }
    }

    /** Returns the offline partitions that are not worth a request. It costs nothing while all brokers are up. */
    public Set<TopicPartition> partitionsToSkip() {
        return leaders().offline();
    }

    private PartitionLeaders leaders() {
        if (leaders == null) {
            leaders = cluster.filter(check -> !check.missing().isEmpty() && !client.waitsThroughOutages())
                    .map(check -> readLeaders(check, MetadataRequest.Builder.allTopics()))
                    .orElse(PartitionLeaders.UNKNOWN);
        }
        return leaders;
    }

    /** Returns the partitions of a topic that are offline now; empty if that is unknown. */
    public Optional<Set<TopicPartition>> offlinePartitions(String topic) {
        refreshLostQuorum();
        return cluster.map(check -> readLeaders(check, new MetadataRequest.Builder(List.of(topic), false)))
                .filter(read -> read.partitionCounts().containsKey(topic))
                .map(PartitionLeaders::offline);
    }

    /** Returns the number of partitions of a topic; empty if that is unknown. */
    public Optional<Integer> partitionCount(String topic) {
        return cluster.map(check -> readLeaders(check, new MetadataRequest.Builder(List.of(topic), false)))
                .map(read -> read.partitionCounts().get(topic))
                .filter(count -> count > 0);
    }

    /** Starts to watch topics, as they are now. */
    public TopicWatch watch(Set<String> topics) {
        return new TopicWatch(
                client, cluster.map(check -> List.of(check.source())).orElse(bootstrapNodes), topics);
    }

    /** Returns the responses of the brokers that are not much slower than the fastest one. Fails if they reject the login. */
    Map<Node, AbstractResponse> ask(List<Node> brokers, AbstractRequest.Builder<?> request, int timeoutMs) {
        Optional<BrokerProbe.Responses> responses = brokers.isEmpty()
                ? Optional.empty()
                : probe(timeoutMs, probe -> probe.ask(brokers, request, SHORT_GRACE_MS));
        responses
                .filter(found -> found.received().isEmpty())
                .flatMap(BrokerProbe.Responses::rejection)
                .ifPresent(rejection -> {
                    throw rejection;
                });
        return responses.map(BrokerProbe.Responses::received).orElse(Map.of());
    }

    /** Returns what a topic accepts and keeps; empty if that is unknown. */
    public Optional<TopicLimits> limits(String topic) {
        return cluster.flatMap(check -> probe(PROBE_TIMEOUT_MS, probe -> TopicLimits.read(probe, check, topic)))
                .flatMap(limit -> limit);
    }

    /** Returns how long a command waits for an offline partition that it needs. */
    public long leaderWaitMs() {
        if (client.waitsThroughOutages()) {
            return client.timeoutMs();
        }
        return failsFast() ? 0 : LEADER_ELECTION_MS;
    }

    /** Fails if all of these partitions of one topic stay offline. {@code outcome} says what is therefore impossible. */
    public void requireAnyLeader(List<TopicPartition> partitions, String outcome) {
        if (!partitions.isEmpty() && partitionsToSkip().containsAll(partitions)) {
            time.sleep(leaderWaitMs());
            if (offlinePartitions(partitions.get(0).topic()).orElse(Set.of()).containsAll(partitions)) {
                throw CommandFailure.failed(outcome + " " + OutageMessages.offline(partitions));
            }
        }
    }

    /** Fails if the partition of an internal topic that holds a group or a transactional ID stays offline. */
    public void requireCoordinator(String internalTopic, String key) {
        requireAnyLeader(
                leaders().coordinatorOf(internalTopic, key).stream().toList(),
                "The coordinator of " + key + " is offline.");
    }

    /** Prints a warning once. */
    public void warn(String message) {
        warnings.warn(message);
    }

    /** Qualifies the result of a command that has succeeded without a quorum. */
    public void warnIfQuorumIsLost() {
        quorumLoss().ifPresent(warnings::warn);
    }

    /** Replaces the general advice in a failure if an outage explains it. */
    public Optional<CommandFailure> explain(Throwable failure, CommandFailure original) {
        boolean timedOut = ClientConfigErrors.causes(failure).stream().anyMatch(TimeoutException.class::isInstance);

        if (cluster.isEmpty() || original.exitCode() != ExitCode.FAILED) {
            return Optional.empty();
        }
        String message = ClientErrors.withoutConnectionAdvice(failure, original.message());
        return quorumLoss()
                .or(() -> cluster.filter(check -> timedOut).flatMap(this::diagnose))
                .map(cause -> message.contains(cause)
                        ? message
                        : message.replace(OutageMessages.SEE_STATUS, "") + " " + cause)
                .or(() -> timedOut ? Optional.of(message + " Try a longer --timeout.") : Optional.empty())
                .map(CommandFailure::failed);
    }

    private Optional<String> diagnose(ClusterCheck earlier) {
        ClusterCheck current = recheck(earlier, earlier.quorumLost() ? SHORT_GRACE_MS : OutageWarnings.SILENCE_MS);
        if (current.problem().isPresent()) {
            return current.problem();
        }
        Set<TopicPartition> offline =
                readLeaders(current, MetadataRequest.Builder.allTopics()).offline();
        return offline.isEmpty() ? Optional.empty() : Optional.of(OutageMessages.offline(offline));
    }

    private ClusterCheck recheck(ClusterCheck earlier, long graceMs) {
        return probe(PROBE_TIMEOUT_MS, probe -> earlier.askAll(probe, graceMs)).orElse(earlier);
    }

    private PartitionLeaders readLeaders(ClusterCheck check, MetadataRequest.Builder request) {
        return probe(PROBE_TIMEOUT_MS, probe -> PartitionLeaders.read(probe, check, request))
                .orElse(PartitionLeaders.UNKNOWN);
    }

    /** Returns empty if the client settings are unusable, which the command's own client then reports. */
    private <T> Optional<T> probe(int timeoutMs, Function<BrokerProbe, T> check) {
        try (BrokerProbe probe = new BrokerProbe(client.properties(Map.of()), timeoutMs)) {
            return Optional.of(check.apply(probe));

        } catch (RuntimeException unusable) {
            log.debug("Failed to check the cluster", unusable);
            return Optional.empty();
        }
    }
}
