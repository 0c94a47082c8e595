/** Applies and exports resource files on a broker, for a request or at startup. */
@NullMarked
package io.millrace.feature.resources.runtime;

import org.jspecify.annotations.NullMarked;
