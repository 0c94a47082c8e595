package io.millrace.cluster.hazelcast.failure;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceFactory;
import com.hazelcast.instance.impl.HazelcastInstanceImpl;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import io.millrace.common.concurrent.TimedWait;
import io.millrace.common.concurrent.WaitTimeoutException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a Hazelcast member within a time limit. Both {@code shutdown()} and {@code terminate()} of Hazelcast need a lock that a
 * split-brain merge holds until it ends, which may be never. Thread-safe because Hazelcast stops a member only once.
 */
public final class MemberShutdown {
    private static final Logger log = LoggerFactory.getLogger(MemberShutdown.class);

    /** Twice the time that a graceful shutdown waits for the other members. */
    public static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final HazelcastInstanceImpl member;
    private volatile boolean terminated;

    public MemberShutdown(HazelcastInstance instance) {
        this.member = ((HazelcastInstanceProxy) instance).getOriginal();
    }

    /** Leaves the cluster gracefully, or terminates the member if that takes longer than {@code timeout}. Blocks. */
    public void leave(Duration timeout) {
        if (!terminated && !endsWithin(timeout, member::shutdown)) {
            terminate();
        }
    }

    /** Stops the member without that lock, and abandons it if even that does not end. Blocks. */
    public void terminate() {
        terminated = true;
        endsWithin(TIMEOUT, () -> {
            HazelcastInstanceFactory.remove(member); // Frees the name for the next member of this process.
            member.node.shutdown(true);
        });
    }

    private static boolean endsWithin(Duration timeout, Runnable stop) {
        try {
            return TimedWait.call("Hazelcast to stop", timeout, () -> {
                stop.run();
                return true;
            });
        } catch (WaitTimeoutException stuck) {
            log.warn("Hazelcast did not stop within {} s. Continuing without waiting for it", timeout.toSeconds());
            return false;
        }
    }
}
