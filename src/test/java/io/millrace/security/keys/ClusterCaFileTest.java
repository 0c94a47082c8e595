package io.millrace.security.keys;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterCaFileTest {
    private static final Duration APART = Duration.ofDays(1);

    /** Nodes with the file of one step and nodes with that of the next run side by side. */
    @Test
    void inEachStepNodesBelieveThoseOfTheStepBefore() throws Exception {
        Instant now = Instant.now();
        ClusterCaFile first = ClusterCaFile.create(now);
        ClusterCaFile file = first;

        for (int step = 1; step <= 3; step++) {
            ClusterCaFile next = read(file.rotate(now.plus(APART)).file().secretPem());
            assertThat(trusted(file)).contains(signer(next));
            assertThat(trusted(next)).contains(signer(file));
            file = next;
        }

        assertThat(trusted(file)).hasSize(1).doesNotContain(signer(first));
    }

    private static ClusterCaFile read(String pem) throws UnusableKeysException {
        return new ClusterCaFile(CertificateAuthority.read("a file", pem));
    }

    private static X509Certificate signer(ClusterCaFile file) {
        return file.authorities().get(0).certificate();
    }

    private static List<X509Certificate> trusted(ClusterCaFile file) {
        return Stream.of(file)
                .flatMap(one -> one.authorities().stream())
                .map(CertificateAuthority::certificate)
                .toList();
    }
}
