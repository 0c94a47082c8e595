package io.millrace.server.member;

import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.Demotion;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.runtime.ImageListener;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs demotions, and ends the calls that wait for a broker that no longer leads. Runs on the controller's context. */
public final class DemotionListener implements ImageListener {
    private static final Logger log = LoggerFactory.getLogger(DemotionListener.class);

    private final IntConsumer failCalls;

    public DemotionListener(IntConsumer failCalls) {
        this.failCalls = failCalls;
    }

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        for (BrokerRegistration broker : delta.current().brokers().values()) {
            Optional<Demotion> before = Optional.ofNullable(
                            delta.previous().brokers().get(broker.nodeId()))
                    .flatMap(BrokerRegistration::demotion);
            if (!before.equals(broker.demotion())) {
                onChange(broker);
            }
        }
        return Future.succeededFuture();
    }

    private void onChange(BrokerRegistration broker) {
        if (broker.demotion().isPresent()) {
            log.warn("{}", broker.demotion().get().describe(broker.nodeId()));
        } else if (broker.active()) {
            log.info("Broker {} is healthy again, and rejoins the ISRs", broker.nodeId());
        }
        if (broker.demotedAsLeader()) {
            failCalls.accept(broker.nodeId());
        }
    }
}
