/** Checks that everything a program could rely on in the previous release is still there, with the same type. */
@NullMarked
package io.millrace.contract;

import org.jspecify.annotations.NullMarked;
