/**
 * Turns Kafka requests into audit events. Reads names, errors and configs from requests and responses, but never
 * records or credentials.
 */
@NullMarked
package io.millrace.kafka.api.audit;

import org.jspecify.annotations.NullMarked;
