/**
 * The security admin API: users, passwords, ACLs, explanations of authorization decisions, and the effects of a change.
 * May use common, http, http.access, security.access, security.login, metadata.access, metadata.service and metadata.controller.
 */
@NullMarked
package io.millrace.http.user;

import org.jspecify.annotations.NullMarked;
