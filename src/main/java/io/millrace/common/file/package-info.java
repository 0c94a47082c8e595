/**
 * Files that have to be whole whenever the power goes, and ranges of files. Depends on nothing.
 */
@NullMarked
package io.millrace.common.file;

import org.jspecify.annotations.NullMarked;
