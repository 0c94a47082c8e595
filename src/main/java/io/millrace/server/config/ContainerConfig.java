package io.millrace.server.config;

import io.millrace.common.config.ConfigException;
import io.millrace.common.config.ConfigSources;
import io.millrace.common.config.source.Assignment;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The config sources and defaults that exist only in the container image. Immutable. */
final class ContainerConfig {
    /**
     * The image sets this to {@code none}. Its entry point changes it to {@code millrace}, or to {@code kafka} if it was
     * called by the name that it has in Kafka's image.
     */
    static final String ENTRY_POINT = "MILLRACE_ENTRY_POINT";

    private static final String MOUNTED_FILE = "/mnt/shared/config/server.properties";
    private static final String DEFAULTS = "the defaults of the image";
    private static final String LISTENERS = "PLAINTEXT://0.0.0.0:9092";

    /** The Dockerfile sets these. With these values they are defaults, which every other source overrides. */
    static final Map<String, String> IMAGE_VARIABLES =
            Map.of("MILLRACE_LISTENERS", LISTENERS, "MILLRACE_LOG_DIRS", Volumes.DEFAULT_DIRECTORY);

    private final ProcessEnvironment process;
    private final KafkaVariables variables;
    private final boolean replacesKafka;

    private ContainerConfig(ProcessEnvironment process, String entryPoint) {
        this.process = process;
        this.variables = new KafkaVariables(process);
        this.replacesKafka = !entryPoint.equals("none")
                && (entryPoint.equals("kafka")
                        || variables.configureBroker()
                        || Files.exists(process.path(MOUNTED_FILE)));
    }

    /** Returns empty outside the image. */
    static Optional<ContainerConfig> of(ProcessEnvironment process) {
        return process.variable(ENTRY_POINT).map(entryPoint -> new ContainerConfig(process, entryPoint));
    }

    /** Adds the mounted {@code server.properties} and the {@code KAFKA_*} variables. */
    void addKafkaConfigs(ConfigSources sources) {
        if (!replacesKafka) {
            return;
        }
        sources.derive(KafkaCompatibility.KEY, "true", DEFAULTS);
        if (Files.exists(process.path(MOUNTED_FILE))) {
            sources.file(process.path(MOUNTED_FILE), Assignment.Kind.SHARED);
        }
        variables.addTo(sources);
    }

    /** Returns the variables without the image's defaults. */
    Map<String, String> environment() {
        Map<String, String> environment = new HashMap<>(process.variables());
        IMAGE_VARIABLES.forEach(environment::remove);
        return environment;
    }

    /** Adds the defaults for what no source has set. */
    void addDefaults(Settings settings) throws ConfigException {
        if (!KafkaCompatibility.isEnabled(settings)) {
            settings.setIfAbsent("listeners", LISTENERS, DEFAULTS);
        }
        Volumes volumes = new Volumes(process);
        if (!settings.has("log.dirs")
                || (!replacesKafka && settings.list("log.dirs").equals(List.of(Volumes.DEFAULT_DIRECTORY)))) {
            settings.set("log.dirs", volumes.defaultDirectory().toString(), DEFAULTS);
        } else if (!replacesKafka && settings.origin("log.dirs").startsWith("file ")) {
            volumes.dataOutside(settings.list("log.dirs")).ifPresent(directory -> {
                process.warnings()
                        .accept("Using " + directory
                                + ", which holds this broker's data, instead of the empty log.dirs of the "
                                + settings.origin("log.dirs") + ". Move the data or correct the file.");
                settings.set("log.dirs", directory.toString(), "the existing data");
            });
        }
    }
}
