package io.millrace.log.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.log.directory.LogLifecycle.Claim;
import io.millrace.log.directory.LogLifecycle.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LogLifecycleTest {
    private static final Set<Claim> RECORDED = Set.of(Claim.DELETED, Claim.EXPIRED, Claim.PURGED, Claim.REMOVED);

    /** The design page has a row for each claim, and a column for each state but the final one. */
    @Test
    void everyCombinationHasTheDocumentedAnswer() throws IOException {
        List<String> page = Files.readAllLines(Path.of("docs/inside/lifecycle.md"));

        for (Claim claim : Claim.values()) {
            String row = Stream.of(State.values())
                    .filter(state -> state != State.ERASED)
                    .map(state -> LogLifecycle.next(state, claim) == state
                            ? "-"
                            : LogLifecycle.next(state, claim).name())
                    .collect(Collectors.joining(" | ", " | ", " |"));
            assertThat(page)
                    .filteredOn(line -> line.startsWith("| " + claim + " |"))
                    .singleElement()
                    .asString()
                    .endsWith(row);
        }
    }

    @ParameterizedTest
    @EnumSource(State.class)
    void onlyARecordedReasonErases(State state) {
        assertThat(Claim.values())
                .filteredOn(claim -> !RECORDED.contains(claim))
                .allMatch(claim -> (LogLifecycle.next(state, claim) == State.ERASED) == (state == State.ERASED));
    }

    @ParameterizedTest
    @EnumSource(State.class)
    void aPurgeErasesEveryState(State state) {
        assertThat(LogLifecycle.next(state, Claim.PURGED)).isEqualTo(State.ERASED);
    }

    /** A restored log takes its new name, which turns RENAMED into ASSIGNED. */
    @ParameterizedTest
    @EnumSource(State.class)
    void aRepeatedPlanChangesNothing(State state) {
        assertThat(Claim.values())
                .filteredOn(claim -> claim != Claim.RENAMED)
                .allMatch(claim ->
                        LogLifecycle.next(LogLifecycle.next(state, claim), claim) == LogLifecycle.next(state, claim));
    }
}
