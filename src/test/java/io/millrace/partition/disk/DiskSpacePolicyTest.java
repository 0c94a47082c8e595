package io.millrace.partition.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.log.RetentionHold.OffsetRange;
import io.millrace.partition.disk.DiskSpacePolicy.Deleted;
import io.millrace.partition.disk.DiskSpacePolicy.Plan;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskSpacePolicyTest {
    private static final long MB = 1 << 20;
    private static final DiskSpacePolicy POLICY = new DiskSpacePolicy(60 * MB, 50 * MB, 20 * MB, 10 * MB);

    @ParameterizedTest
    @CsvSource({"1000, 400, 600, 20", "500000, 100, 900, 20", "500000, 200000, 300000, 1024"})
    void reservesTwoPercentOfOwnDataAndFreeSpaceUpToOneGibibyte(
            long totalMb, long ownMb, long freeMb, long reservedMb) {
        DiskSpacePolicy policy = DiskSpacePolicy.of(disk(totalMb, ownMb, freeMb), OptionalLong.empty(), 0);

        assertThat(policy.minFreeBytes()).isEqualTo(reservedMb * MB);
    }

    @Test
    void aNearlyFullLaptopKeepsItsDeletedTopicsAndServesProducers() {
        DiskUsage laptop = disk(500_000, 100, 900);

        assertThat(DiskSpacePolicy.of(laptop, OptionalLong.empty(), 0).purgeBytes())
                .isLessThan(laptop.usableBytes());
    }

    @Test
    void theLimitsKeepTheirOrderOnEveryDisk() {
        for (long totalMb : new long[] {16, 300, 50_000, 20_000_000}) {
            for (long ownMb : new long[] {0, totalMb / 100, totalMb / 2}) {
                for (OptionalLong minimum : List.of(
                        OptionalLong.empty(),
                        OptionalLong.of(0),
                        OptionalLong.of(8 * MB),
                        OptionalLong.of(totalMb * MB))) {
                    DiskSpacePolicy policy = DiskSpacePolicy.of(disk(totalMb, ownMb, totalMb / 8), minimum, MB);

                    assertThat(List.of(
                                    policy.minFreeBytes(), policy.holdBytes(), policy.purgeBytes(), policy.lowBytes()))
                            .isSorted();
                }
            }
        }
    }

    @Test
    void aHoldGivesUpOnlyWhatIsMissing() {
        Plan<String, String> plan = POLICY.plan(20 * MB - 3 * MB / 2, List.of(), Map.of("orders", segments(128)));

        assertThat(plan.giveUpBefore()).isEqualTo(Map.of("orders", 2L));
    }

    @Test
    void theLargestHoldsShareTheShortage() {
        Plan<String, String> plan = POLICY.plan(
                14 * MB,
                List.of(),
                Map.of("large", segments(12), "medium", segments(10), "small", segments(3), "none", segments(0)));

        assertThat(plan.giveUpBefore()).isEqualTo(Map.of("large", 4L, "medium", 2L));
    }

    @Test
    void purgesTheOldestDeletedTopicsThatCoverTheShortageBeforeAnyHoldYields() {
        List<Deleted<String>> deleted =
                List.of(new Deleted<>("a", 30 * MB), new Deleted<>("b", 30 * MB), new Deleted<>("c", 30 * MB));

        Plan<String, String> plan = POLICY.plan(0, deleted, Map.of("orders", segments(128)));

        assertThat(plan).isEqualTo(new Plan<>(List.of("a", "b"), Map.of(), 60 * MB));
    }

    @Test
    void freesNothingAtTheLimit() {
        assertThat(POLICY.plan(50 * MB, List.of(new Deleted<>("a", MB)), Map.of("orders", segments(9)))
                        .isEmpty())
                .isTrue();
    }

    private static DiskUsage disk(long totalMb, long ownMb, long freeMb) {
        return new DiskUsage(List.of(), totalMb * MB, freeMb * MB, ownMb * MB);
    }

    private static List<OffsetRange> segments(int count) {
        return IntStream.range(0, count)
                .mapToObj(offset -> new OffsetRange(offset, offset + 1, MB))
                .toList();
    }
}
