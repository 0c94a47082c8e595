/**
 * Kerberos: keytabs, the mapping of principals to user names, and the server side of SASL/GSSAPI (RFC 4752). The broker
 * only accepts tickets, so it never contacts a KDC. The JDK does the cryptography and detects replays.
 */
@NullMarked
package io.millrace.security.kerberos;

import org.jspecify.annotations.NullMarked;
