/** Client metrics (KIP-714): subscriptions and the most recently pushed values. */
@NullMarked
package io.millrace.monitoring.clients;

import org.jspecify.annotations.NullMarked;
