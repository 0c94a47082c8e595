package io.millrace.net;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** What is to be done when a connection ends, whoever ends it. Confined to its event loop. */
final class Farewells {
    /** A real client has one share session on a connection. Beyond this many the oldest ends, and its client opens a new one. */
    static final int MAX_ACTIONS = 256;

    private final Map<Object, Runnable> actions = new LinkedHashMap<>();
    private boolean ended;

    /** Has something done then, in place of what was said for the same thing before; at once when the connection has ended. */
    void add(Object about, Runnable action) {
        if (ended) {
            action.run();
        } else {
            actions.remove(about); // So that it becomes the newest.
            actions.put(about, action);
            if (actions.size() > MAX_ACTIONS) {
                Iterator<Runnable> oldest = actions.values().iterator();
                Runnable evicted = oldest.next();
                oldest.remove();
                evicted.run();
            }
        }
    }

    /** The connection has ended. */
    void run() {
        ended = true;
        actions.values().forEach(Runnable::run);
        actions.clear();
    }
}
