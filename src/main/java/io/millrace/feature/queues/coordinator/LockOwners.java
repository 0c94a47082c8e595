package io.millrace.feature.queues.coordinator;

/**
 * The IDs under which records are acquired. A group member uses its member ID. A client without a session uses a new ID for
 * each request, so that a receipt is valid for only one delivery. Stateless.
 */
public final class LockOwners {
    private static final String PREFIX = "http-receiver-";
    private static final char SEPARATOR = '/';

    private LockOwners() {}

    public static String ofRequest(int clientHash, long requestId) {
        return PREFIX + Integer.toHexString(clientHash) + SEPARATOR + Long.toHexString(requestId);
    }

    public static boolean isRequest(String owner) {
        return owner.startsWith(PREFIX) && owner.indexOf(SEPARATOR) > 0;
    }

    /** Returns an ID that is the same for all requests of one consumer. */
    public static String consumerOf(String owner) {
        return isRequest(owner) ? owner.substring(0, owner.indexOf(SEPARATOR)) : owner;
    }
}
