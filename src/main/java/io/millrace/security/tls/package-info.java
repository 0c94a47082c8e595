/**
 * TLS configuration for listeners: key stores, trust stores and key reloading. Pure. The socket layer converts the
 * results for its TLS engine. May use common and security.keys.
 */
@NullMarked
package io.millrace.security.tls;

import org.jspecify.annotations.NullMarked;
