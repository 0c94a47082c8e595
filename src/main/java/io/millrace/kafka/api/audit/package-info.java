/**
 * Turns Kafka requests into audit events. Reads names, errors and configs from requests and responses, but never
 * records or credentials. May use kafka.api, security.audit, metadata, common, common.config.key and security.access.
 */
@NullMarked
package io.millrace.kafka.api.audit;

import org.jspecify.annotations.NullMarked;
