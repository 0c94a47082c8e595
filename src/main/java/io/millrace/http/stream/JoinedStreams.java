package io.millrace.http.stream;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The streams of this broker that are group members. They leave when it stops, because their clients reconnect as new members, which would
 * otherwise wait for the sessions to time out. Thread-safe because the map is concurrent.
 */
public final class JoinedStreams {
    private static final Logger log = LoggerFactory.getLogger(JoinedStreams.class);
    private static final long LEAVE_TIMEOUT_MS = 3_000;

    private final Map<StreamMember, Context> members = new ConcurrentHashMap<>();

    void add(StreamMember member, Context owner) {
        members.put(member, owner);
    }

    void remove(StreamMember member) {
        members.remove(member);
    }

    /** Never fails, because a member that remains only delays its group. */
    public Future<?> leaveAll() {
        List<Future<?>> left = new ArrayList<>();
        members.forEach((member, owner) -> left.add(Future.<Void>future(
                done -> owner.runOnContext(stop -> member.leaveForShutdown().onComplete(ignored -> done.complete())))));
        return Future.join(left)
                .timeout(LEAVE_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .otherwise(timeout -> {
                    log.info(
                            "Some streams could not leave their groups. Their partitions are reassigned after the session timeout.");
                    return null;
                });
    }
}
