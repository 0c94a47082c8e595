/** Handlers for the ACL APIs: CreateAcls, DescribeAcls and DeleteAcls. */
@NullMarked
package io.millrace.api.access;

import org.jspecify.annotations.NullMarked;
