/** The controller's decisions on users, delegation tokens, ACLs, roles and quotas. */
@NullMarked
package io.millrace.metadata.controller.security;

import org.jspecify.annotations.NullMarked;
