package io.millrace.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.memory.HeapUse;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Which members of a crowd the brokers accepted, and how they rejected the others. Thread-safe. */
public final class Admissions {
    /** A crowd stops after this many rejections: the bound is reached. */
    private static final int ENOUGH_REJECTIONS = 200;

    private final String setting;
    private final Set<Integer> accepted = ConcurrentHashMap.newKeySet();
    private final Set<String> errors = new ConcurrentSkipListSet<>();
    private final AtomicInteger rejections = new AtomicInteger();

    /** Every rejection must name the limit of this use. */
    public Admissions(HeapUse use) {
        this.setting = use.configKey();
    }

    /** Records a Kafka response; {@code message} is null where the response has no such field. */
    public void record(int index, int errorCode, @Nullable String message) {
        if (errorCode == 0) {
            accept(index);
        } else {
            reject(Errors.forCode((short) errorCode).name(), message);
        }
    }

    public void accept(int index) {
        accepted.add(index);
    }

    public void reject(String error, @Nullable String message) {
        if (message != null) {
            assertThat(message).as(error).contains(setting);
        }
        errors.add(error);
        rejections.incrementAndGet();
    }

    public boolean isAtBound() {
        return rejections.get() >= ENOUGH_REJECTIONS;
    }

    public boolean isAccepted(int index) {
        return accepted.contains(index);
    }

    /** Checks that the names found are exactly those of the accepted members. */
    public void assertAccepted(Stream<String> found, IntFunction<String> name) {
        Set<String> names = found.collect(Collectors.toSet());
        assertThat(accepted.stream()
                        .map(name::apply)
                        .filter(each -> !names.contains(each))
                        .limit(10))
                .as("lost")
                .isEmpty();
        assertThat(names.size()).as("accepted and found").isEqualTo(accepted.size());
    }

    /** Checks that at least {@code floor} were accepted, and describes the outcome. */
    public String summary(int floor, String what) {
        assertThat(accepted.size()).as("%s accepted; errors: %s", what, errors).isGreaterThanOrEqualTo(floor);
        String summary = String.format(Locale.ROOT, "%,d %s accepted", accepted.size(), what);
        return errors.isEmpty() ? summary : summary + ", then " + String.join(", ", errors) + " at " + setting;
    }
}
