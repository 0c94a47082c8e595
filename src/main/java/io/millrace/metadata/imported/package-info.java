/**
 * The metadata records of an adopted Kafka cluster, and the ACLs, quotas, tokens and users in them. Pure. May use
 * common, security.access, security.delegation, security.login and security.quota.
 */
@NullMarked
package io.millrace.metadata.imported;

import org.jspecify.annotations.NullMarked;
