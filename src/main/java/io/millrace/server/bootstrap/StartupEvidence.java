package io.millrace.server.bootstrap;

import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.log.directory.DirectoryContents;
import io.millrace.metadata.ClusterImage;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * What a starting broker knows about its directories, before its registration changes the metadata. Immutable.
 *
 * @param directories the broker's own directories, before it opened them
 * @param logs has the topic IDs that the metadata supplies for logs without one
 */
public record StartupEvidence(
        Registration registration, DirectoryContents directories, LocalLogs logs, ReplicaLosses losses) {
    /** Reads only the {@link TopicInventory}. */
    static StartupEvidence weigh(
            BrokerConfig config,
            Registration registration,
            ClusterImage image,
            DirectoryContents directories,
            LocalLogs found)
            throws IOException {
        Optional<Map<TopicId, TopicInventory.Entry>> inventory = TopicInventory.read(config);
        LocalLogs logs = found.identified(image, (log, topic) -> registration.belongsTo(log, topic, image, inventory));
        DirectoryContents online = new DirectoryContents(directories.directories().stream()
                .filter(directory -> found.online().contains(directory.path()))
                .toList());
        return new StartupEvidence(
                registration,
                directories,
                logs,
                new ReplicaLosses(config, image, online, logs, inventory, registration.incarnation()));
    }
}
