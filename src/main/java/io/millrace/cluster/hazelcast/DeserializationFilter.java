package io.millrace.cluster.hazelcast;

import java.io.ObjectInputFilter;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The process-wide Java deserialization filter. Hazelcast deserializes data from the cluster port before it knows the
 * sender, and only an attacker needs classes other than Hazelcast's own and basic JDK types.
 *
 * <p>Thread-safe because its state is. Bounded by {@link #MAX_LOGGED_CLASSES}.
 */
public final class DeserializationFilter implements ObjectInputFilter {
    private static final Logger LOG = LoggerFactory.getLogger(DeserializationFilter.class);

    private static final String ALLOWED = "com.hazelcast.**;java.lang.*;java.util.*;maxdepth=20;maxarray=100000;!*";

    /** The threads of remote JMX, if it is enabled. It has its own authentication and filters. */
    private static final String MANAGEMENT_THREADS = "RMI Runtime";

    private static final int MAX_LOGGED_CLASSES = 100;

    private final ObjectInputFilter allowed = Config.createFilter(ALLOWED);
    private final Set<String> loggedClasses = ConcurrentHashMap.newKeySet();

    /**
     * Installs the filter for the whole process, unless one is already set, such as the operator's {@code
     * -Djdk.serialFilter}.
     */
    public static void install() {
        if (Config.getSerialFilter() == null) {
            Config.setSerialFilter(new DeserializationFilter());
        }
    }

    @Override
    public Status checkInput(FilterInfo input) {
        Status status = isManagement(Thread.currentThread()) ? Status.UNDECIDED : allowed.checkInput(input);
        if (status == Status.REJECTED) {
            logRejected(input);
        }
        return status;
    }

    private static boolean isManagement(Thread thread) {
        ThreadGroup group = thread.getThreadGroup();
        return group != null && MANAGEMENT_THREADS.equals(group.getName());
    }

    /** Logs each rejected class only once, since a sender can send millions of objects. */
    private void logRejected(FilterInfo input) {
        String what = input.serialClass() == null
                ? "an object that is nested too deeply or is too large"
                : "an object of class " + input.serialClass().getName();
        if (loggedClasses.size() < MAX_LOGGED_CLASSES && loggedClasses.add(what)) {
            LOG.error(
                    "Rejected {} on the inter-broker port. Millrace brokers never send such objects. Check which"
                            + " other hosts can reach this port",
                    what);
        }
    }
}
