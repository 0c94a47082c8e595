/** The HTTP routes that plan, apply and export declared resources. */
@NullMarked
package io.millrace.feature.resources.http;

import org.jspecify.annotations.NullMarked;
