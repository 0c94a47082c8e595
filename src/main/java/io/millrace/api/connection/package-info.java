/** Connection-level handlers: ApiVersions and SASL. */
@NullMarked
package io.millrace.api.connection;

import org.jspecify.annotations.NullMarked;
