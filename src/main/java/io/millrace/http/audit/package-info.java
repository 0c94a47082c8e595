/**
 * Builds audit events for HTTP requests from their routes and the names in their bodies. Records, passwords and filters
 * are never included. May use security.audit, common, common.config.key, http, http.access and security.access.
 */
@NullMarked
package io.millrace.http.audit;

import org.jspecify.annotations.NullMarked;
