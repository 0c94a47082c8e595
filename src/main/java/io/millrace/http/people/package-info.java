/**
 * The security admin API: users, passwords, ACLs, explanations of authorization decisions, and the effects of a change.
 * May use common, http, http.access, security.access, security.login, service, service.metadata and cluster.controller.
 */
@NullMarked
package io.millrace.http.people;

import org.jspecify.annotations.NullMarked;
