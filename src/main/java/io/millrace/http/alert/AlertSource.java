package io.millrace.http.alert;

import java.util.List;

/** Reports conditions on this broker that should raise alerts. Called periodically, on any event loop. */
@FunctionalInterface
public interface AlertSource {

    /** Returns the conditions that currently hold, without blocking. */
    List<LocalAlert> current();
}
