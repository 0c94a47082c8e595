package io.millrace.feature;

import io.millrace.coordinator.runtime.CoordinatorHosting;
import io.millrace.metadata.runtime.ImageListener;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Supplier;

/**
 * How a broker runs one coordinator. Coordinators start in order, and stop in reverse order before the controller does.
 * Immutable.
 *
 * @param name identifies the coordinator in log messages, for example "the share coordinator"
 * @param listeners subscribed to metadata images in this order, after partition hosting
 * @param beforeGroups whether the group coordinator calls this one, which must then come before it; otherwise it comes
 *     after the core coordinators
 */
public record CoordinatorLifecycle(
        String name,
        List<ImageListener> listeners,
        Supplier<Future<Void>> start,
        Supplier<Future<Void>> stop,
        boolean beforeGroups) {

    /** Describes a coordinator that has no listener but its hosting, and that the group coordinator does not call. */
    public static CoordinatorLifecycle of(String name, CoordinatorHosting<?> hosting, int instances) {
        return new CoordinatorLifecycle(name, List.of(hosting), () -> hosting.start(instances), hosting::stop, false);
    }
}
