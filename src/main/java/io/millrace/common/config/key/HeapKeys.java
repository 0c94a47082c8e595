package io.millrace.common.config.key;

import static io.millrace.common.config.key.ConfigKey.broker;
import static io.millrace.common.config.key.ConfigType.LONG;
import static io.millrace.common.config.key.ValueRule.atLeast;

import io.millrace.common.memory.HeapUse;
import java.util.Arrays;
import java.util.List;

/** Defines the configs that limit the heap used by each kind of client state. */
final class HeapKeys {
    private HeapKeys() {}

    static List<ConfigKey> all() {
        return Arrays.stream(HeapUse.values())
                .map(use -> broker(
                        use.configKey(),
                        LONG,
                        "-1",
                        atLeast(-1),
                        "The maximum heap that this broker uses for %s. If -1, the limit is %s%% of the heap."
                                .formatted(use.description(), use.defaultPercent())))
                .toList();
    }
}
