package io.millrace.cluster.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.cluster.Address;
import com.hazelcast.instance.BuildInfoProvider;
import com.hazelcast.internal.cluster.impl.JoinMessage;
import com.hazelcast.version.MemberVersion;
import io.millrace.testkit.ManualClock;
import java.net.UnknownHostException;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class OtherVersionDetectorTest {
    private final ManualClock clock = new ManualClock(0);
    private final OtherVersionDetector detector = new OtherVersionDetector(clock);

    @Test
    void explainsAWaitUntilTheOlderBrokerFallsSilent() throws UnknownHostException {
        detector.initialize(joinMessage("5.3.8"));

        assertThat(detector.waitReason("no majority")).contains("127.0.0.1:5701 runs Millrace 0.1");
        assertThat(detector.waitReason("")).isEmpty();

        clock.advanceMs(OtherVersionDetector.EXPIRY_MS);

        assertThat(detector.waitReason("no majority")).isEqualTo("no majority");
    }

    @Test
    void ignoresBrokersWithTheSameRelease() throws UnknownHostException {
        detector.initialize(joinMessage(BuildInfoProvider.getBuildInfo().getVersion()));

        assertThat(detector.describe()).isEmpty();
    }

    private static JoinMessage joinMessage(String release) throws UnknownHostException {
        return new JoinMessage(
                0, MemberVersion.of(release), new Address("127.0.0.1", 5701), new UUID(1, 1), false, null);
    }
}
