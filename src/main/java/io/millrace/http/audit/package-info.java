/**
 * Builds audit events for HTTP requests from their routes and the names in their bodies. Records, passwords and filters
 * are never included.
 */
@NullMarked
package io.millrace.http.audit;

import org.jspecify.annotations.NullMarked;
