package io.millrace.kafka.net.tracking;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.millrace.kafka.api.RequestContext;
import io.millrace.monitoring.clients.ClientActivity;
import io.millrace.monitoring.clients.ClientRegistry;
import io.millrace.testkit.FakeRequestContext;
import io.millrace.testkit.ManualClock;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;

class ConnectionTrackerTest {
    private final ManualClock clock = new ManualClock(1_000);
    private final ConnectionTracker tracker = new ConnectionTracker(
            new ClientRegistry(1 << 20, topic -> Optional.empty(), clock).tableOf(Runnable::run), clock);
    private final RequestContext context = new FakeRequestContext(13);

    @Test
    void ignoresRequestsBeforeAuthentication() {
        assertThat(tracker.onRequest(context, ApiKeys.API_VERSIONS)).isNull();
        assertThat(tracker.onRequest(context, ApiKeys.SASL_AUTHENTICATE)).isNull();
    }

    @Test
    void allocatesNothingForAProduceRequest() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        Uuid topic = new Uuid(1, 2);
        ApiMessage request = new ProduceRequestData();
        ApiMessage response = new ProduceResponseData();
        Runnable produce = () -> {
            ClientActivity client = requireNonNull(tracker.onRequest(context, ApiKeys.PRODUCE));
            client.onProduce(topic, 1_000);
            ConnectionTracker.onResponse(client, request, response);
        };
        produce.run();
        int requests = 50_000;
        long before = threads.getCurrentThreadAllocatedBytes();

        for (int i = 0; i < requests; i++) {
            produce.run();
        }

        assertThat((threads.getCurrentThreadAllocatedBytes() - before) / requests)
                .isZero();
    }
}
