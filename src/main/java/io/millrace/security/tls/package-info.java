/**
 * TLS configuration for listeners: key stores, trust stores and key reloading. Pure: depends only on {@code
 * security.keys}, {@code config} and {@code common}. The socket layer converts the results for its TLS engine.
 */
@NullMarked
package io.millrace.security.tls;

import org.jspecify.annotations.NullMarked;
