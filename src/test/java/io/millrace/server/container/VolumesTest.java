package io.millrace.server.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VolumesTest {
    private final FakeContainer container;

    VolumesTest(@TempDir Path root) {
        container = new FakeContainer(root);
    }

    private static final String META = "version=1\ncluster.id=old\nnode.id=1\ndirectory.id=4L6g3nShT-eMCtK--X86sw\n";

    @Test
    void usesTheImagesDirectoryByDefault() {
        assertThat(container.with("KAFKA_NODE_ID=1").load().logDirs())
                .containsExactly(container.root.resolve("var/lib/millrace"));
    }

    @Test
    void usesAVolumeAtKafkasPath() {
        container.mount("var/lib/kafka/data");

        assertThat(container.load().logDirs()).containsExactly(container.root.resolve("var/lib/kafka/data"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"var/lib/millrace", "tmp/kafka-logs", "tmp/kraft-combined-logs"})
    void prefersExistingDataToAnEmptyVolume(String directory) throws IOException {
        container.mount("var/lib/kafka/data");
        container.write(directory + "/meta.properties", META);

        assertThat(container.with("KAFKA_NODE_ID=1 CLUSTER_ID=new").load().logDirs())
                .containsExactly(container.root.resolve(directory));
        assertThat(container.warnings).singleElement().asString().contains("ID new", "cluster old");
    }

    @Test
    void doesNotChooseBetweenTwoDirectoriesWithData() throws IOException {
        container.write("tmp/kafka-logs/meta.properties", META);
        container.write("var/lib/kafka/data/meta.properties", META);

        assertThatThrownBy(container::load).hasMessageContaining("KAFKA_LOG_DIRS");
    }

    @Test
    void rejectsTheVolumeOfAKafkaClusterNode() throws IOException {
        container.write("tmp/kafka-logs/meta.properties", META);
        container.write("tmp/kafka-logs/__cluster_metadata-0/00000000000000000000.log", "");

        assertThatThrownBy(container.with(FakeContainer.FIRST_OF_THREE)::load)
                .hasMessageContainingAll("kafka-logs", "millrace migrate");
    }
}
