package io.millrace.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterStatusCommandTest {
    @ParameterizedTest
    @CsvSource({
        "2, '2 brokers tolerate no failures, and 3 would tolerate 1'",
        "4, '4 brokers tolerate 1 failure, and 5 would tolerate 2'",
        "6, '6 brokers tolerate 2 failures, and 7 would tolerate 3'",
    })
    void saysWhatAnEvenNumberOfNodesIsWorth(int voters, String advice) {
        assertThat(ClusterStatusCommand.voterCountAdvice(voters)).endsWith(advice);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5})
    void hasNoAdviceForAnOddNumber(int voters) {
        assertThat(ClusterStatusCommand.voterCountAdvice(voters)).isEmpty();
    }
}
