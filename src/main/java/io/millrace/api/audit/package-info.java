/**
 * Turns Kafka requests into audit events. Reads names, errors and configs from requests and responses, but never
 * records or credentials. May use api, audit, cluster, common, config.key and security.access.
 */
@NullMarked
package io.millrace.api.audit;

import org.jspecify.annotations.NullMarked;
