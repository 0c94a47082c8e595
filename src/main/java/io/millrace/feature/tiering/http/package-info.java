/**
 * The tiered storage HTTP API: where a topic's data is stored, and restoring deleted topics. May use metadata,
 * metadata.controller, common, common.config, http, http.proxy, http.cluster, security.access, metadata.service, feature.tiering.s3 and
 * feature.tiering.runtime.
 */
@NullMarked
package io.millrace.feature.tiering.http;

import org.jspecify.annotations.NullMarked;
