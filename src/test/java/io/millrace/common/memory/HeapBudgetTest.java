package io.millrace.common.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class HeapBudgetTest {
    private static final long MB = 1 << 20;

    private final HeapBudget budget = new HeapBudget(100 * MB, Map.of(HeapUse.SCHEMAS, 40 * MB));
    private final HeapAccount groups = budget.account(HeapUse.GROUPS);

    @Test
    void rejectsGrowthBeyondTheLimitAndNamesTheSetting() {
        groups.add(groups.limitBytes() - 10);

        assertThat(groups.admits(10)).isTrue();
        assertThat(groups.admits(11)).isFalse();
        assertThat(groups.reject("create group g")).contains("create group g", "heap.groups.max.bytes is 35 MB");
        assertThat(groups.rejections()).isOne();
    }

    @Test
    void admitsRequestsThatAddNothingEvenAboveTheLimit() {
        groups.add(2 * groups.limitBytes());

        assertThat(groups.admits(0)).isTrue();
        assertThat(groups.admits(-1)).isTrue();
    }

    @Test
    void limitsTheSumOfAllAccountsAndNamesTheLargest() {
        budget.account(HeapUse.PARTITIONS).add(45 * MB);
        groups.add(10 * MB);

        assertThat(groups.admits(1)).isFalse();
        assertThat(groups.reject("create group g")).contains("45 MB of topics and partitions", "MILLRACE_HEAP");
    }

    @Test
    void keepsAReserveForEachAccountWhenOthersFillTheHeap() {
        budget.account(HeapUse.PARTITIONS).add(90 * MB);
        budget.setHeapLow(true);

        assertThat(groups.admits(4 * MB)).isTrue();
        assertThat(groups.admits(5 * MB)).isFalse();
    }

    @Test
    void honoursAConfiguredLimitUntilTheHeapIsMeasuredAsLow() {
        budget.account(HeapUse.PARTITIONS).add(45 * MB);
        HeapAccount schemas = budget.account(HeapUse.SCHEMAS);
        boolean before = schemas.admits(40 * MB);

        budget.setHeapLow(true);

        assertThat(before).isTrue();
        assertThat(schemas.admits(40 * MB)).isFalse();
    }
}
