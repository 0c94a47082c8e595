package io.millrace.feature.testing.service;

import static io.millrace.common.concurrent.UseCases.await;
import static io.millrace.common.concurrent.UseCases.require;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.concurrent.UseCases;
import io.millrace.common.concurrent.UseCases.Rejection;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.DeclaredResources;
import io.millrace.feature.SubjectRegistry;
import io.millrace.feature.testing.common.BrokerCalls;
import io.millrace.feature.testing.common.BrokerCalls.Call;
import io.millrace.feature.testing.common.Observation;
import io.millrace.feature.testing.reset.BrokerReset;
import io.millrace.feature.testing.reset.BrokerReset.Contents;
import io.millrace.feature.testing.reset.BrokerReset.RemovedClients;
import io.millrace.feature.testing.reset.ResetRequest;
import io.millrace.feature.testing.reset.ResetResult;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.CreateTopic;
import io.millrace.metadata.runtime.RequestScope;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resets all brokers. Nothing changes until every broker has confirmed that its data is disposable. A reset that fails
 * later can be repeated. Thread-safe because it has no state of its own.
 */
public final class ClusterReset {
    private static final Logger log = LoggerFactory.getLogger(ClusterReset.class);

    private final Vertx vertx;
    private final BrokerServices services;
    private final Optional<SubjectRegistry> registry;
    private final Optional<DeclaredResources> declared;
    private final Call<String, Contents> check;
    private final Call<String, Boolean> begin;
    private final Call<String, Observation> abortTransactions;
    private final Call<String, RemovedClients> deleteGroups;
    private final Call<RemovedClients, Boolean> end;

    /** @param requireDisposable fails unless this broker's data may be deleted */
    public ClusterReset(
            Vertx vertx,
            BrokerServices services,
            BrokerCalls calls,
            BrokerReset local,
            Supplier<Future<?>> requireDisposable,
            Optional<SubjectRegistry> registry,
            Optional<DeclaredResources> declared) {
        this.vertx = vertx;
        this.services = services;
        this.registry = registry;
        this.declared = declared;
        this.check = calls.serve(
                "check-reset",
                String.class,
                Contents.class,
                id -> requireDisposable.get().compose(allowed -> local.contents()));
        this.begin = calls.serveSync("begin-reset", String.class, Boolean.class, local::begin);
        this.abortTransactions =
                calls.serve("abort-transactions", String.class, Observation.class, id -> local.abortTransactions());
        this.deleteGroups = calls.serve("delete-groups", String.class, RemovedClients.class, local::deleteGroups);
        this.end = calls.serveSync("end-reset", RemovedClients.class, Boolean.class, local::end);
    }

    public Future<Outcome<ResetResult>> run(ResetRequest request, boolean dryRun) {
        return UseCases.attempt(vertx, () -> {
            requireAllBrokers();
            String id = UUID.randomUUID().toString();
            List<Contents> brokers = await(check.onAll(id));
            int topics = deleteTopics(services.dryRun(), request);
            int subjects =
                    registry.map(schemas -> require(schemas.subjects()).size()).orElse(0);
            if (!dryRun) {
                reset(id, request);
            }
            int groups = brokers.stream().mapToInt(Contents::groups).sum();
            int transactions = brokers.stream().mapToInt(Contents::transactions).sum();
            return new ResetResult(dryRun, topics, groups, transactions, subjects);
        });
    }

    private void requireAllBrokers() {
        for (BrokerRegistration broker : services.cluster().image().brokers().values()) {
            if (!broker.reachable()) {
                throw new Rejection(
                        Reason.NODE_NOT_AVAILABLE,
                        "Nothing was reset, because broker " + broker.nodeId() + " is down. Start it, and retry.");
            }
        }
    }

    private void reset(String id, ResetRequest request) {
        log.info("Resetting the cluster on request: deleting all topics, groups, schemas and faults");
        List<String> clientIds = new ArrayList<>();
        try {
            await(begin.onAll(id));
            RequestScope.onOtherChange();
            await(abortTransactions.onAll(id));
            await(deleteGroups.onAll(id)).forEach(part -> clientIds.addAll(part.clientIds()));
            deleteTopics(services, request);
            registry.ifPresent(schemas -> require(schemas.clear()));
            if (declared.isPresent()
                    && !request.empty()
                    && !await(declared.get().apply())) {
                throw new Rejection(
                        Reason.INVALID_REQUEST,
                        "The data was deleted, but a part of the resource file could not be applied. See the broker's log.");
            }
            createTopics(request);
        } finally {
            await(end.onAll(new RemovedClients(id, clientIds)));
        }
    }

    private static int deleteTopics(BrokerServices target, ResetRequest request) {
        MetadataReset command = new MetadataReset(target.decisions(), request.force(), topics(request));
        return require(target.metadata().submit(command).map(Outcome::flatten));
    }

    /** The plan has validated the topics, but they can still conflict with the resource file. */
    private void createTopics(ResetRequest request) {
        List<CreateTopic> missing =
                topics(request).stream().filter(topic -> !isDeclared(topic)).toList();
        for (Outcome<TopicRegistration> outcome : await(services.topics().create(missing, false))) {
            outcome.orElseThrow(error -> new Rejection(
                    error.reason(),
                    "The data was deleted, but a requested topic could not be created. " + error.message()));
        }
    }

    private boolean isDeclared(CreateTopic requested) {
        return services.cluster()
                .image()
                .topic(requested.name())
                .filter(topic -> topic.partitions().size() == requested.partitions())
                .isPresent();
    }

    private static List<CreateTopic> topics(ResetRequest request) {
        return request.topics().entrySet().stream()
                .map(topic ->
                        new CreateTopic(topic.getKey(), topic.getValue(), CreateTopic.DEFAULT, Map.of(), List.of()))
                .toList();
    }
}
