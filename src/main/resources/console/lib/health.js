// The health of groups and their partitions. The broker determines it, and the console only displays it.
import { duration } from './format.js';

/** `alert` is the alert that an unhealthy status raises. */
export const HEALTH = {
  keeping_up: { label: 'keeping up', tone: 'good' },
  unknown: { label: 'unknown', tone: '' },
  catching_up: { label: 'catching up', tone: 'accent' },
  failing: { label: 'failing', tone: 'bad', alert: 'failed_jobs' },
  falling_behind: { label: 'falling behind', tone: 'warn', alert: 'group_falling_behind' },
  stopped: { label: 'stopped', tone: 'warn', alert: 'unassigned_partitions' },
  stalled: { label: 'stalled', tone: 'bad', alert: 'group_stalled' },
  losing_records: { label: 'losing records', tone: 'bad', alert: 'data-loss' },
};

export const healthOf = ({ health }) => HEALTH[health] ?? HEALTH.unknown;

/** An estimate, rounded to its largest unit. */
function roughly(ms) {
  const unit = [86_400_000, 3_600_000, 60_000].find((each) => ms >= each) ?? 1_000;
  return duration(Math.max(1, Math.round(ms / unit)) * unit);
}

/** "catching up, 4 min left" */
export function healthText(of) {
  if (of.loss_in_ms) return `loses records in ${roughly(of.loss_in_ms)}`;
  return of.health === 'catching_up' ? `catching up, ${roughly(of.catch_up_ms)} left` : healthOf(of).label;
}

/** Whether an alert only repeats the health of its group. Jobs also fail in healthy groups. */
export const isHealthAlert = ({ name }) => name === 'lag' || (name !== HEALTH.failing.alert && Object.values(HEALTH).some(({ alert }) => alert === name));
