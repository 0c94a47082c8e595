package io.millrace.metadata;

/**
 * Records that a running broker delays the others. It leaves every ISR that can spare it. Immutable.
 *
 * @param evidence what was measured, as a sentence fragment
 */
public record Demotion(Cause cause, String evidence) {
    /** The read-only broker config through which Kafka clients can see a demotion. */
    public static final String CONFIG_KEY = "cluster.demotion";

    /** The metadata log stores the names. */
    public enum Cause {
        /** No other broker gets a response from it. */
        UNRESPONSIVE("Check its machine, its garbage collection and its network."),
        /** It cannot communicate with another broker, although both run. */
        BROKEN_LINK("Check the network and the firewalls between the two."),
        /** Its writes or fsyncs hang, or its fsyncs take far longer than those of all other brokers. */
        SLOW_DISK("Check the disk and the kernel log.");

        private final String remedy;

        Cause(String remedy) {
            this.remedy = remedy;
        }
    }

    /** An unresponsive broker leads until it is fenced, so that a short pause moves no leader and no coordinator. */
    public boolean movesLeaders() {
        return cause != Cause.UNRESPONSIVE;
    }

    /** Returns the ISR size below which a demoted broker stays in the ISR, or joins it again. */
    public static int minIsrSize(int minInsyncReplicas) {
        return Math.max(2, minInsyncReplicas);
    }

    /** Returns the message for operators. */
    public String describe(int nodeId) {
        return "Broker " + nodeId + " is demoted, because " + evidence + ". " + cause.remedy;
    }
}
