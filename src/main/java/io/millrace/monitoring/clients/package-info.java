/** The clients of this broker: who is connected, which topics are used, and client metrics (KIP-714). */
@NullMarked
package io.millrace.monitoring.clients;

import org.jspecify.annotations.NullMarked;
