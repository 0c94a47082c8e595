/**
 * Fetches and caches the signing keys of identity providers. Only configured URLs are contacted, regardless of what a
 * token contains. May use common, common.config, security.keys, security.login and security.token.
 */
@NullMarked
package io.millrace.security.issuer;

import org.jspecify.annotations.NullMarked;
