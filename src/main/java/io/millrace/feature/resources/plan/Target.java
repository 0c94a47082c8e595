package io.millrace.feature.resources.plan;

/**
 * What a change or an error is about. Immutable.
 *
 * @param type as the audit log names it, such as {@code topic}
 * @param part the part of the resource that can fail on its own; normally empty
 */
public record Target(String type, String name, String part) {
    public static final String TOPIC = "topic";
    public static final String USER = "user";
    public static final String ACL = "acl";

    Target(String type, String name) {
        this(type, name, "");
    }

    @Override
    public String toString() {
        return name.isEmpty() ? type : type + " " + name;
    }
}
