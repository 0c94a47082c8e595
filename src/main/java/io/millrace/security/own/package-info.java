/**
 * The secrets that a broker generates so that remote clients can connect securely: a CA, a certificate and the
 * credentials of an initial user. Pure: depends only on {@code security.keys}, {@code security.login} and {@code
 * common}.
 */
@NullMarked
package io.millrace.security.own;

import org.jspecify.annotations.NullMarked;
