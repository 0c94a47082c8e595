package io.millrace.feature.resources;

import io.millrace.common.config.ConfigException;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.DeclaredResources;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.HttpContext;
import io.millrace.feature.QueueRegistry;
import io.millrace.feature.SubjectRegistry;
import io.millrace.feature.resources.file.Declaration;
import io.millrace.feature.resources.file.LocalFile;
import io.millrace.feature.resources.http.ApplyResource;
import io.millrace.feature.resources.plan.Planner;
import io.millrace.feature.resources.plan.ResourceWorker;
import io.millrace.feature.resources.runtime.StartupApply;
import io.millrace.feature.resources.yaml.InvalidFileException;
import io.millrace.http.RouteTable;
import io.millrace.http.alert.AlertSource;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.service.ViewValidator;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires the resource routes of a broker, and applies its resource file. Used only during broker startup. */
final class ResourcesWiring implements BrokerFeature {
    private static final Logger log = LoggerFactory.getLogger(ResourcesWiring.class);

    /** How long readiness waits for the first attempt. In a cluster, the attempt may depend on other brokers. */
    private static final long STANDALONE_WAIT_SECONDS = 60;

    private static final long CLUSTER_WAIT_SECONDS = 10;

    private final FeatureContext context;
    private final BrokerContext broker;
    private Optional<Declaration> declaration = Optional.empty();
    private Optional<StartupApply> startup = Optional.empty();

    ResourcesWiring(FeatureContext context) {
        this.context = context;
        this.broker = context.broker();
    }

    static Declaration read(Path file) throws ConfigException {
        try {
            return LocalFile.read(file, System.getenv()).declaration();
        } catch (InvalidFileException invalid) {
            throw new ConfigException(String.join("\n", invalid.messages(file.toString())), invalid);
        }
    }

    /** Reads the file again, because the broker may have waited a long time for its cluster. */
    @Override
    public void prepareReads() throws IOException {
        Optional<Path> file = broker.config().resourceFile();
        try {
            declaration = file.isEmpty() ? Optional.empty() : Optional.of(read(file.get()));
        } catch (ConfigException invalid) {
            throw new IOException(invalid.getMessage(), invalid);
        }
    }

    @Override
    public void addRoutes(RouteTable.Builder routes, HttpContext http) {
        ResourceWorker thread =
                new ResourceWorker(broker.vertx(), broker.scheduler().executor(1));
        broker.steps().done("declared resources", thread::stop);
        Optional<SubjectRegistry> registry = context.extensions().find(SubjectRegistry.class);
        Optional<QueueRegistry> queues = context.extensions().find(QueueRegistry.class);
        Planner planner = new Planner(
                http.services(),
                thread,
                () -> new Controller(broker.config(), new SecureRandom(), broker.heap()),
                registry,
                queues,
                context.extensions().find(ViewValidator.class).orElse(ViewValidator.UNAVAILABLE),
                http.dependents());
        new ApplyResource(http, broker.clock(), thread, planner, registry, queues).addTo(routes);
        startup = declaration.map(declared -> new StartupApply(
                broker,
                http.services(),
                thread,
                planner,
                broker.config().resourceFile().orElseThrow().toString(),
                declared));
        startup.ifPresent(file -> context.extensions().provide(DeclaredResources.class, file::applyAgain));
    }

    @Override
    public List<AlertSource> alerts() {
        return startup.<List<AlertSource>>map(List::of).orElse(List.of());
    }

    @Override
    public void beforeReady() {
        if (startup.isEmpty()) {
            return;
        }
        long seconds = broker.config().cluster().isStandalone() ? STANDALONE_WAIT_SECONDS : CLUSTER_WAIT_SECONDS;
        try {
            startup.get().attempt().await(seconds, TimeUnit.SECONDS);
        } catch (TimeoutException slow) {
            log.info("The resource file is not applied after {} s. Continuing in the background.", seconds);
        }
    }
}
