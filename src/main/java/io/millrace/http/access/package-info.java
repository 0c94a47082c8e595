/**
 * Checks the permissions that a route {@link io.millrace.http.RequiredPermissions}.
 * Any other resource that a request accesses is authorized at the point of access, through {@link
 * io.millrace.http.CallerPermissions}.
 */
@NullMarked
package io.millrace.http.access;

import org.jspecify.annotations.NullMarked;
