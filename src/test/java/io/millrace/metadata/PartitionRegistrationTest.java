package io.millrace.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PartitionRegistrationTest {
    @Test
    void aPartitionWithOneReplicaStaysWritableWhileItIsMoved() {
        var moving = new PartitionRegistration(0, 1, 0, 0, List.of(2, 1), List.of(1), List.of(2), List.of(1));

        assertThat(moving.effectiveMinIsr(2)).isEqualTo(1);
    }

    @Test
    void aMoveDoesNotLowerTheRequiredIsr() {
        var moving = new PartitionRegistration(0, 1, 0, 0, List.of(1, 3, 2), List.of(1, 2), List.of(3), List.of(2));

        assertThat(moving.effectiveMinIsr(2)).isEqualTo(2);
    }
}
