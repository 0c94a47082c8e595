/**
 * Alerts: collects conditions that need operator action from all brokers, supports muting, and sends notifications by
 * webhook and email.
 */
@NullMarked
package io.millrace.http.alert;

import org.jspecify.annotations.NullMarked;
