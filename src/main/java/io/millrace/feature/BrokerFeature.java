package io.millrace.feature;

import io.millrace.common.metrics.MetricsSource;
import io.millrace.http.RouteTable;
import io.millrace.http.alert.AlertSource;
import io.millrace.kafka.api.ApiTable;
import io.millrace.metadata.runtime.ImageListener;
import java.io.IOException;
import java.util.List;

/**
 * The part of a feature that runs in one broker. The startup thread calls these methods once each, in the order in which
 * they are declared, and completes a phase for all features before it begins the next. A feature registers its shutdown
 * actions with {@link BrokerContext#steps}.
 */
public interface BrokerFeature {

    /** Returns the coordinators that the broker starts and stops together with its own. */
    default List<CoordinatorLifecycle> coordinators() {
        return List.of();
    }

    /** Returns the listeners that must see each metadata image before partitions are opened or removed for it. */
    default List<ImageListener> listenersBeforePartitions() {
        return List.of();
    }

    /** Returns the listeners that see each metadata image after the partitions and the coordinators. */
    default List<ImageListener> listeners() {
        return List.of();
    }

    /** Provides extensions to the fetch path. The metadata is loaded and the partitions are open. */
    default void prepareReads() throws IOException {}

    /** Provides extensions to the produce path. */
    default void prepareWrites(ReadServices services) {}

    /** Starts the feature's services and background work. No client is connected yet. */
    default void start(BrokerServices services) {}

    /** Adds the feature's Kafka API handlers. */
    default void addApis(ApiTable.Builder apis) {}

    /** Returns the feature's metrics. The Kafka listeners are open. */
    default List<MetricsSource> metrics() {
        return List.of();
    }

    /** Adds the feature's HTTP routes, and provides extensions to the core routes, which are added afterwards. */
    default void addRoutes(RouteTable.Builder routes, HttpContext http) {}

    /** Returns the sources of the alerts that the feature raises on this broker. */
    default List<AlertSource> alerts() {
        return List.of();
    }

    /** Does the work that readiness waits for, within a time limit. Requests from other brokers are being served. */
    default void beforeReady() {}
}
