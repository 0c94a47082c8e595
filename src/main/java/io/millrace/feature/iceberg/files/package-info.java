/** The data files of tables on this broker, and the requests that read, list and replicate them between brokers. */
@NullMarked
package io.millrace.feature.iceberg.files;

import org.jspecify.annotations.NullMarked;
