/** Handlers for the ACL APIs: CreateAcls, DescribeAcls and DeleteAcls. */
@NullMarked
package io.millrace.kafka.api.access;

import org.jspecify.annotations.NullMarked;
