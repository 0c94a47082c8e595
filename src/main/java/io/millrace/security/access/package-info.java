/**
 * Authorization: ACLs and their evaluation for a caller. Pure: depends only on {@code common}. Resource types,
 * operations and ACL precedence are those of Kafka's authorizer.
 */
@NullMarked
package io.millrace.security.access;

import org.jspecify.annotations.NullMarked;
