package io.millrace.kafka.api.admin;

/**
 * A config resource exactly as a request names it. Two are equal only if the client sent the same values. Immutable.
 *
 * @param type the resource type code, which may be invalid
 */
record ResourceName(byte type, String name) implements Comparable<ResourceName> {
    /** Clients choose these keys. A hash map searches colliding keys in logarithmic time only if they are comparable. */
    @Override
    public int compareTo(ResourceName other) {
        return type != other.type ? Byte.compare(type, other.type) : name.compareTo(other.name);
    }
}
