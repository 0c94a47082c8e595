/**
 * Serves the web console from the jar, unchanged from {@code src/main/resources/console}, along with the browser
 * libraries from their own jars. This package knows nothing about the cluster; the page calls the other routes. May use
 * common and http.
 */
@NullMarked
package io.millrace.http.console;

import org.jspecify.annotations.NullMarked;
