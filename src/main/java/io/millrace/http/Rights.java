package io.millrace.http;

import io.millrace.security.access.Access;
import io.millrace.security.access.AccessControl;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Who sends a request, and what that caller may see and do by the rules of the moment. Whatever touches a topic, a group or another thing
 * for the request asks here, with the name that it touches. Remembers what was asked for, so that an answer that goes on can end with the
 * right to it. Thread-safe.
 */
public final class Rights {
    /** Of what nodes ask by themselves. */
    public static final Rights OF_NODE = new Rights(Access.EVERYTHING, new Caller("", ""));

    private final Access access;
    private final Caller caller;
    private final Set<Right> granted = ConcurrentHashMap.newKeySet();

    private Rights(Access access, Caller caller) {
        this.access = access;
        this.caller = caller;
    }

    public static Rights of(Caller caller, AccessControl control) {
        return new Rights(control.ofMoment(caller), caller);
    }

    /** Without a name for nodes. */
    public Caller caller() {
        return caller;
    }

    /** For images, which leave out what may not be seen. */
    public Access access() {
        return access;
    }

    public boolean have(Right right) {
        return right.isIn(access);
    }

    /** Whether the caller may know of a thing. */
    public boolean see(ResourceKind kind, String name) {
        return access.allows(Operation.DESCRIBE, kind, name);
    }

    public boolean seeTopic(String name) {
        return see(ResourceKind.TOPIC, name);
    }

    /** Refuses the request of a caller who has not got this right. */
    public void require(Right right) {
        refuseWithout(right);
        if (this != OF_NODE) { // Which all share.
            granted.add(right);
        }
    }

    public boolean mayRead(String topic) {
        return have(Right.onTopic(Operation.READ, topic));
    }

    /** Refuses one who may read none of these topics, which a principal has named in an earlier request. */
    public void requireAnyToRead(Collection<String> topics, String namedBy) {
        if (topics.stream().noneMatch(this::mayRead)) {
            requireAllToRead(topics, namedBy);
        }
    }

    /** Refuses one who may not read all of these topics. Others than who named them do not hear the names of what they may not see. */
    public void requireAllToRead(Collection<String> topics, String namedBy) {
        for (String topic : topics) {
            if (!mayRead(topic) && !seeTopic(topic) && !caller.principal().equals(namedBy)) {
                throw new RequestRefused(
                        ProblemCode.NOT_ALLOWED,
                        caller.principal()
                                + " is not authorized to READ a topic to which another user subscribed this consumer.");
            }
            refuseWithout(Right.onTopic(Operation.READ, topic));
        }
    }

    /** What was asked for, and allowed. */
    public List<Right> granted() {
        return List.copyOf(granted);
    }

    /** Refuses to create a topic to who may create neither this one nor every one. */
    public void requireCreation(String topic) {
        if (!access.allowsOnCluster(Operation.CREATE)) {
            refuseWithout(Right.onTopic(Operation.CREATE, topic)); // And once it is there, nobody needs this any more.
        }
    }

    private void refuseWithout(Right right) {
        right.complaint(access, caller.principal()).ifPresent(problem -> {
            throw new RequestRefused(problem);
        });
    }

    /** What was asked for, and is not allowed any more. */
    public Optional<Problem> lost() {
        return granted.stream()
                .flatMap(right -> right.complaint(access, caller.principal()).stream())
                .findFirst();
    }
}
