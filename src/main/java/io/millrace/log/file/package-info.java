/**
 * File-level support for log directories: file names, atomically replaced small files, and delayed deletion. Pure. May
 * use common.
 */
@NullMarked
package io.millrace.log.file;

import org.jspecify.annotations.NullMarked;
