package io.millrace.mirror.compare;

/** The group in which {@code mirror back} stores its progress at the cluster that it writes to. Stateless. */
public final class WayBackGroup {
    public static final String ID = "millrace-way-back";

    private WayBackGroup() {}

    /** Whether the metadata of one of its committed offsets belongs to a run that began at this cut-over offset. */
    public static boolean beganAt(String metadata, long cutOverOffset) {
        return metadata.split(" ", 2)[0].equals(Long.toString(cutOverOffset));
    }
}
