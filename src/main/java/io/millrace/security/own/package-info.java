/**
 * The secrets that a broker generates so that remote clients can connect securely: a CA, a certificate and the
 * credentials of an initial user. Pure. May use common, security.keys and security.login.
 */
@NullMarked
package io.millrace.security.own;

import org.jspecify.annotations.NullMarked;
