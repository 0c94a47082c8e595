/** The commands that list clients and the last use of topics. */
@NullMarked
package io.millrace.cli.activity;

import org.jspecify.annotations.NullMarked;
