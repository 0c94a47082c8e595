/** Reads YAML into a tree with line numbers, and quotes text for writing. Pure. */
@NullMarked
package io.millrace.feature.resources.yaml;

import org.jspecify.annotations.NullMarked;
