/**
 * The quota HTTP API: configured quotas, their usage, and throttled clients. May use common, config, http,
 * http.cluster, quota, security.access and service.metadata.
 */
@NullMarked
package io.millrace.http.quota;

import org.jspecify.annotations.NullMarked;
