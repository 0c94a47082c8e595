/**
 * The controller's decisions on users, delegation tokens, ACLs, roles and quotas. Pure. May use common, metadata,
 * metadata.controller, security.access, security.delegation, security.login and security.quota.
 */
@NullMarked
package io.millrace.metadata.controller.security;

import org.jspecify.annotations.NullMarked;
