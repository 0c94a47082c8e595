package io.millrace.cluster.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterNameInterceptorTest {
    @ParameterizedTest
    @CsvSource({
        "millrace, 3, millrace, 5, true",
        "millrace, 7, millrace, 1, true",
        "one-cp5, 4, one-cp5, 5, true",
        "one, 3, other, 5, false",
        "one, 3, one-cp3, 5, false",
        "one-cp5, 3, one-cp3, 5, false",
        "one, 5, on, 3, false",
    })
    void lengthsOfListsDoNotMakeTwoClusters(String name, int length, String otherName, int otherLength, boolean one) {
        assertThat(ClusterNameInterceptor.isSameCluster(nameOf(name, length), nameOf(otherName, otherLength)))
                .isEqualTo(one);
    }

    private static String nameOf(String cluster, int length) {
        return HazelcastTuning.clusterName(cluster, Collections.nCopies(length, "here:1"));
    }
}
