package io.millrace.feature.mirror.source;

import io.millrace.feature.mirror.controller.SourceLeaderEpoch;
import io.millrace.feature.mirror.runtime.MirrorSource;
import io.millrace.feature.mirror.runtime.MirrorSources;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.security.plugin.SaslPlugins;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.config.ConfigException;

/** Creates clients for source clusters that speak the Kafka protocol. Thread-safe because it has no mutable state. */
public final class KafkaSources implements MirrorSources {
    private final Vertx vertx;
    private final Optional<Path> settings;
    private final SaslPlugins plugins;

    /**
     * Creates the factory without opening any connection.
     *
     * @param settings the directory of broker-local config files for links
     */
    public KafkaSources(Vertx vertx, Optional<Path> settings, SaslPlugins plugins) {
        this.vertx = vertx;
        this.settings = settings;
        this.plugins = plugins;
    }

    @Override
    public MirrorSource open(MirrorLink link, Consumer<SourceLeaderEpoch> terms) {
        SourceSettings known = new SourceSettings(link, settings, plugins);
        try {
            new AdminClientConfig(known.ofLink());
        } catch (ConfigException unusable) {
            throw SourceErrors.toException(link.address(), unusable);
        }
        return new KafkaSource(vertx, known, terms);
    }
}
