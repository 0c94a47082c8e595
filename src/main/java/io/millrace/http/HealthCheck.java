package io.millrace.http;

/**
 * The result of one readiness check, with a human-readable explanation. Immutable.
 *
 * @param name the component that was checked, such as {@code log dirs}
 * @param publicDetail the part of the detail that unauthenticated clients may see
 */
public record HealthCheck(String name, boolean healthy, String detail, String publicDetail) {
    /** Present while the heap is filling up. */
    public static final String HEAP = "heap";
    /** Present while a kind of client state is at or near its heap limit. */
    public static final String HEAP_LIMIT = "heap limit";
    /** Present while the JVM is stuck in garbage collection: the only check that also fails liveness. */
    public static final String GARBAGE_COLLECTION = "garbage collection";

    /** A check in a response. */
    public record Result(String name, boolean healthy, String detail) {}

    public HealthCheck(String name, boolean healthy, String detail) {
        this(name, healthy, detail, detail);
    }

    public static HealthCheck healthy(String name, String detail) {
        return new HealthCheck(name, true, detail);
    }

    public static HealthCheck unhealthy(String name, String detail) {
        return new HealthCheck(name, false, detail);
    }
}
