/**
 * Fetches and caches the signing keys of identity providers. Only configured URLs are contacted, regardless of what a
 * token contains.
 */
@NullMarked
package io.millrace.security.issuer;

import org.jspecify.annotations.NullMarked;
