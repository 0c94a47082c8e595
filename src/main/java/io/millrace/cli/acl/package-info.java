/** The {@code acl} commands. */
@NullMarked
package io.millrace.cli.acl;

import org.jspecify.annotations.NullMarked;
