/**
 * Group monitoring: lag in records and in time, forecasts of data loss through retention, and alerts with hysteresis.
 * Pure; owned by the monitor. May depend on coordinator.group and common only.
 */
@NullMarked
package io.millrace.coordinator.group.monitor;

import org.jspecify.annotations.NullMarked;
