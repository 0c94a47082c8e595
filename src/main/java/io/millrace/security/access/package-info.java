/**
 * Authorization: ACLs and their evaluation for a caller. Pure. Resource types, operations and ACL precedence are those
 * of Kafka's authorizer. May use common.
 */
@NullMarked
package io.millrace.security.access;

import org.jspecify.annotations.NullMarked;
