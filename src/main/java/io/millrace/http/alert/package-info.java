/**
 * Alerts: collects conditions that need operator action from all brokers, supports muting, and sends notifications by
 * webhook and email. May depend on the {@code http} packages but the server, on service, cluster, coordinator, config,
 * tables, security.access and common.
 */
@NullMarked
package io.millrace.http.alert;

import org.jspecify.annotations.NullMarked;
