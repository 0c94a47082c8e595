/** The extension point through which features keep retention from deleting segments that they still need. */
@NullMarked
package io.millrace.partition.retention;

import org.jspecify.annotations.NullMarked;
