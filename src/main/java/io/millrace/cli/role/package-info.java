/** The {@code role} commands, implemented with Kafka's ACL requests. */
@NullMarked
package io.millrace.cli.role;

import org.jspecify.annotations.NullMarked;
