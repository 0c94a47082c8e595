/** The routes that list clients and the last use of topics. */
@NullMarked
package io.millrace.http.clients;

import org.jspecify.annotations.NullMarked;
