/**
 * HTTP resources for group monitoring. May depend on http, http.cluster, service, values of coordinator.group,
 * security.access, and common.
 */
@NullMarked
package io.millrace.http.group;

import org.jspecify.annotations.NullMarked;
