/**
 * Authentication: credentials and the server side of SASL/PLAIN and SASL/SCRAM (RFC 4616, 5802). Pure. Other packages
 * transport the messages. May use common.
 */
@NullMarked
package io.millrace.security.login;

import org.jspecify.annotations.NullMarked;
