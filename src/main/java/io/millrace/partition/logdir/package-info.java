/** Describes and cordons the log directories of this broker, and moves replicas between them. */
@NullMarked
package io.millrace.partition.logdir;

import org.jspecify.annotations.NullMarked;
