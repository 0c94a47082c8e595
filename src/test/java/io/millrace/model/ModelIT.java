package io.millrace.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.model.cluster.Brokers;
import io.millrace.testkit.RequiresFeature;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first seeds of {@code scripts/model-test} that together use every action, on a standalone broker. */
@Tag("slow")
@Tag("root")
@RequiresFeature({"holds", "iceberg", "mirror", "queues", "schedules", "search", "tiering", "views"})
class ModelIT {
    private static final int SEQUENCES = 16;

    @Test
    void everyReaderAgreesWithTheModel(@TempDir Path home) throws Exception {

        List<List<Step>> sequences = LongStream.range(0, 1_000)
                .mapToObj(ModelIT::sequencesFrom)
                .filter(ModelIT::usesEveryAction)
                .findFirst()
                .orElseThrow();
        try (Brokers brokers = new Brokers(home, 1)) {
            brokers.start();

            List<Failure> failures = Round.explore(brokers, sequences);

            assertThat(failures).isEmpty();
        }
    }

    private static List<List<Step>> sequencesFrom(long firstSeed) {
        return LongStream.range(firstSeed, firstSeed + SEQUENCES)
                .mapToObj(seed -> Actions.sequence(seed, 1, List.of()))
                .toList();
    }

    private static boolean usesEveryAction(List<List<Step>> sequences) {
        return sequences.stream()
                .flatMap(List::stream)
                .map(Step::action)
                .toList()
                .containsAll(Actions.names());
    }
}
