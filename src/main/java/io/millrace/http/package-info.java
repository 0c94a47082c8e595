/**
 * The building blocks of HTTP resources: requests, responses, errors, routes and their declaration. A resource is a
 * function from request to response with no access to the socket, so it can also serve a request forwarded by another
 * broker. May use common, security.access, service and service.hosted.
 */
@NullMarked
package io.millrace.http;

import org.jspecify.annotations.NullMarked;
