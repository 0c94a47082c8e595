/** Security for a broker's ports: TLS, authentication, and warnings about unauthenticated ports. */
@NullMarked
package io.millrace.server.port;

import org.jspecify.annotations.NullMarked;
