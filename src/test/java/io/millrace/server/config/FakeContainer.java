package io.millrace.server.config;

import io.millrace.cli.start.StartRequest;
import io.millrace.common.config.BrokerConfig;
import io.millrace.security.login.JaasFile;
import io.millrace.server.BrokerConfigLoader;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;

/** A container of the image, with its file system in a directory. */
final class FakeContainer {
    /** The first of three combined nodes, as most Compose files define it. */
    static final String FIRST_OF_THREE = """
            KAFKA_NODE_ID=1
            KAFKA_PROCESS_ROLES=broker,controller
            KAFKA_CONTROLLER_QUORUM_VOTERS=1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
            KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER
            KAFKA_INTER_BROKER_LISTENER_NAME=INTERNAL
            KAFKA_LISTENERS=INTERNAL://:19092,CONTROLLER://:9093
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
            """;

    final List<String> warnings = new ArrayList<>();
    final Properties systemProperties = new Properties();
    final Path root;

    private final Map<String, String> variables = new HashMap<>(ContainerConfig.IMAGE_VARIABLES);
    private final Set<Path> volumes = new HashSet<>();

    FakeContainer(Path root) {
        this.root = root;
        set("HOSTNAME", "box");
        set(ContainerConfig.ENTRY_POINT, "millrace");
    }

    FakeContainer set(String name, String value) {
        variables.put(name, value);
        return this;
    }

    /** Sets variables that are given as NAME=value, separated by whitespace. */
    FakeContainer with(String assignments) {
        for (String assignment : assignments.strip().split("\\s+", -1)) {
            String[] parts = assignment.split("=", 2);
            set(parts[0], parts[1]);
        }
        return this;
    }

    Path write(String path, String text) throws IOException {
        Path file = root.resolve(path);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    void mount(String path) {
        volumes.add(root.resolve(path));
    }

    void jaas(String text, Charset charset) throws IOException {
        Path file = Files.writeString(root.resolve("jaas.conf"), text, charset);
        systemProperties.setProperty(JaasFile.PROPERTY, file.toString());
    }

    BrokerConfig load() {
        return load(Map.of());
    }

    /** Loads the config as {@code start} does with these {@code --set} options. */
    BrokerConfig load(Map<String, String> options) {
        return load(new StartRequest(Optional.empty(), options, false));
    }

    BrokerConfig load(StartRequest request) {
        ProcessEnvironment process =
                new ProcessEnvironment(variables, systemProperties, root, volumes::contains, warnings::add);
        return BrokerConfigLoader.loadForStart(new StartupConfig(process), request);
    }
}
