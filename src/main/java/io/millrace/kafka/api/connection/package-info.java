/** Connection-level handlers: ApiVersions and SASL. */
@NullMarked
package io.millrace.kafka.api.connection;

import org.jspecify.annotations.NullMarked;
