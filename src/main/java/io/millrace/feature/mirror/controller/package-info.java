/** The controller decisions that create, update and promote mirror links and mirror topics. Pure. */
@NullMarked
package io.millrace.feature.mirror.controller;

import org.jspecify.annotations.NullMarked;
