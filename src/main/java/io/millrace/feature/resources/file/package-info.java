/** The resource file: what it declares, and how it is read and validated without a cluster. */
@NullMarked
package io.millrace.feature.resources.file;

import org.jspecify.annotations.NullMarked;
