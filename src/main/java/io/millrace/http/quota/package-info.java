/**
 * The quota HTTP API: configured quotas, their usage, and throttled clients. May use common, common.config, http,
 * http.cluster, security.quota, security.access and metadata.service.
 */
@NullMarked
package io.millrace.http.quota;

import org.jspecify.annotations.NullMarked;
