/**
 * Authentication: credentials and the server side of SASL/PLAIN and SASL/SCRAM (RFC 4616, 5802). Pure: depends only on
 * {@code common}. Other packages transport the messages.
 */
@NullMarked
package io.millrace.security.login;

import org.jspecify.annotations.NullMarked;
