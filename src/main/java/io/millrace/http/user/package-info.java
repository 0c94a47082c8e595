/**
 * The security admin API: users, passwords, ACLs, explanations of authorization decisions, and the effects of a change.
 */
@NullMarked
package io.millrace.http.user;

import org.jspecify.annotations.NullMarked;
