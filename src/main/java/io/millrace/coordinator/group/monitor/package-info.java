/**
 * Group monitoring: lag in records and in time, forecasts of data loss through retention, and alerts with hysteresis.
 * Pure; owned by the monitor. May use common, coordinator.group.command and coordinator.group.event.
 */
@NullMarked
package io.millrace.coordinator.group.monitor;

import org.jspecify.annotations.NullMarked;
