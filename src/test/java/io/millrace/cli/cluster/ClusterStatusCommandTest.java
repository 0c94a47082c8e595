package io.millrace.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterStatusCommandTest {
    @ParameterizedTest
    @CsvSource({
        "2, '2 brokers tolerate the loss of 0, the same as 1 broker; 3 brokers would tolerate the loss of 1'",
        "4, '4 brokers tolerate the loss of 1, the same as 3 brokers; 5 brokers would tolerate the loss of 2'",
        "6, '6 brokers tolerate the loss of 2, the same as 5 brokers; 7 brokers would tolerate the loss of 3'",
    })
    void saysWhatAnEvenNumberOfNodesIsWorth(int voters, String advice) {
        assertThat(ClusterStatusCommand.advice(voters)).endsWith(advice);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5})
    void hasNoAdviceForAnOddNumber(int voters) {
        assertThat(ClusterStatusCommand.advice(voters)).isEmpty();
    }
}
