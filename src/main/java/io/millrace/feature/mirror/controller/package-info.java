/**
 * The controller decisions that create, update and promote mirror links and mirror topics. Pure. May use common,
 * metadata, metadata.config, metadata.controller, metadata.controller.placement, metadata.controller.protection,
 * metadata.controller.security, metadata.internaltopic, metadata.mirror, metadata.topic and security.access.
 */
@NullMarked
package io.millrace.feature.mirror.controller;

import org.jspecify.annotations.NullMarked;
