/** Data directories and buckets that earlier versions wrote, opened by the current version. Not null-marked, as {@code interop}. */
package io.millrace.upgrade;
