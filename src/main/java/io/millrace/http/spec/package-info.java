/**
 * The declared parameters, requests and responses of a route. May use http.json.
 */
@NullMarked
package io.millrace.http.spec;

import org.jspecify.annotations.NullMarked;
