package io.millrace.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.log.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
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
        writeKafkaVolume(1, 2);

        assertThatThrownBy(container.with(FakeContainer.FIRST_OF_THREE)::load)
                .hasMessageContainingAll("kafka-logs", "a node of a Kafka cluster", "millrace migrate")
                .hasMessageNotContaining("standalone");
    }

    @Test
    void suggestsAStandaloneStartForTheVolumeOfASingleKafkaNode() throws IOException {
        writeKafkaVolume(1, 1);

        assertThatThrownBy(container.with(FakeContainer.FIRST_OF_THREE)::load)
                .hasMessageContainingAll("kafka-logs", "holds the data of a single-node Kafka", "To start standalone")
                .hasMessageNotContaining("Kafka cluster");
    }

    private void writeKafkaVolume(int controller, int broker) throws IOException {
        RecordBatchBuilder builder = RecordBatchBuilder.uncompressed();
        builder.append(1, null, registration(27, controller));
        builder.append(1, null, registration(0, broker));
        ByteBuffer batch = builder.build();
        byte[] bytes = new byte[batch.remaining()];
        batch.get(bytes);
        container.write("tmp/kafka-logs/meta.properties", META);
        Files.write(container.write("tmp/kafka-logs/__cluster_metadata-0/00000000000000000000.log", ""), bytes);
    }

    /** The start of a metadata record: its frame version, type and version, and the node's ID. */
    private static ByteBuffer registration(int type, int nodeId) {
        return ByteBuffer.allocate(7)
                .put(new byte[] {1, (byte) type, 0})
                .putInt(nodeId)
                .flip();
    }
}
