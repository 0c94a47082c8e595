package io.millrace.feature.testing.reset;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.file.FileReplacement;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.internaltopic.InternalTopics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The proof that a broker's data may be reset: a file that a test broker creates when it starts without data, and that
 * any other broker removes. {@code --dev} alone proves nothing, because it can be given any directory. Immutable.
 */
public record DisposableMarker(BrokerConfig config) {
    private static final String NAME = "millrace.disposable";
    private static final String TEXT =
            "While this file exists, 'millrace testing reset' may delete this broker's data.\n";

    public void createIfEmpty(ClusterImage image) throws IOException {
        boolean empty = Stream.concat(
                        image.topicsById().values().stream(),
                        image.deletions().restorable().values().stream().map(SoftDeletedTopic::topic))
                .filter(topic -> !topic.name().equals(InternalTopics.AUDIT))
                .noneMatch(topic -> topic.replicaBrokers().contains(config.nodeId()));
        if (empty) {
            FileReplacement.write(file(), StandardCharsets.UTF_8.encode(TEXT), FileReplacement.Durability.LATER);
        }
    }

    public void remove() throws IOException {
        for (Path directory : config.logDirs()) {
            if (Files.exists(directory.resolve(NAME))) {
                Files.delete(directory.resolve(NAME));
                FileReplacement.fsync(directory);
            }
        }
    }

    /** Returns true, or rejects the reset. */
    public boolean require() {
        if (!Files.exists(file())) {
            throw new RequestRejectedException(
                    ProblemCode.POLICY_VIOLATION,
                    "Nothing was reset, because broker " + config.nodeId()
                            + " has data that may not be test data: its directory was used without --dev, or by an earlier version."
                            + " Start it with an empty directory. To allow deleting this data, create the file "
                            + file().toAbsolutePath());
        }
        return true;
    }

    private Path file() {
        return config.primaryLogDir().resolve(NAME);
    }
}
