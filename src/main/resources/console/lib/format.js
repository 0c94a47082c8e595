// Formatting of numbers and times. A missing value is an en dash.
import { wallTime } from './zone.js';

const UNKNOWN = '–';
const known = (value) => value !== null && value !== undefined && !Number.isNaN(value);
const grouped = new Intl.NumberFormat('en', { maximumFractionDigits: 0 });

/** Formats a value that is null when a broker could not report it. One that is still loading stays a dash. */
export const orUnknown = (format, value) => (value === null ? 'unknown' : format(value));

/** "Broker 2", "Brokers 2, 3" */
export const brokerNames = (ids) => `${ids.length === 1 ? 'Broker' : 'Brokers'} ${ids.join(', ')}`;

/** 12,345 */
export const count = (value) => (known(value) ? grouped.format(value) : UNKNOWN);

/** 3 significant digits or so: 0.12, 1.2, 12.3, 123 */
function short(value) {
  if (value === 0) return '0';
  const digits = value < 1 ? 2 : value < 100 ? 1 : 0;
  return value.toFixed(digits).replace(/\.0+$/, '');
}

const BYTES = ['B', 'KB', 'MB', 'GB', 'TB', 'PB'];

/** 1.5 MB; steps of 1024 */
export function bytes(value) {
  if (!known(value)) return UNKNOWN;
  let step = 0;
  let size = Math.abs(value);
  while (size >= 1000 && step < BYTES.length - 1) {
    size /= 1024;
    step++;
  }
  return `${value < 0 ? '−' : ''}${step ? short(size) : Math.round(size)} ${BYTES[step]}`;
}

export const bytesPerSecond = (value) => (known(value) ? `${bytes(value)}/s` : UNKNOWN);

/** 1.2 M */
export function compact(value) {
  if (!known(value)) return UNKNOWN;
  const steps = ['', ' K', ' M', ' G', ' T'];
  let step = 0;
  let size = value;
  while (size >= 1000 && step < steps.length - 1) {
    size /= 1000;
    step++;
  }
  return `${step ? short(size) : short(Math.round(size * 10) / 10)}${steps[step]}`;
}

/** The records of a topic: "1.2 K", or "~1.2 K" for an estimate. */
export const storedRecords = (topic) => `${topic?.records_estimated ? '~' : ''}${orUnknown(compact, topic?.records)}`;

export const perSecond = (value) => (known(value) ? `${compact(value)}/s` : UNKNOWN);

/** 0.25 ms, 12 ms, 1.2 s */
export function millis(value) {
  if (!known(value) || value < 0) return UNKNOWN;
  return value < 1000 ? `${short(value)} ms` : duration(value);
}

const UNITS = [
  ['d', 86_400_000],
  ['h', 3_600_000],
  ['min', 60_000],
  ['s', 1_000],
];

/** 3 d 4 h, 23 min: the largest unit, and the next one where there are fewer than ten */
export function duration(ms) {
  if (!known(ms)) return UNKNOWN;
  if (ms < 0) return 'forever';
  if (ms < 1000) return `${Math.round(ms)} ms`;
  if (ms < 10_000) return `${short(ms / 1000)} s`;
  const parts = [];
  let left = ms;
  for (const [name, size] of UNITS) {
    const whole = Math.floor(left / size);
    if (whole || parts.length) parts.push(whole ? `${whole} ${name}` : '');
    left -= whole * size;
    if (parts.length === 2 || whole >= 10) break;
  }
  return parts.filter(Boolean).join(' ');
}

/** 14:03:05, with the date in front when it is not today */
export function time(ms) {
  if (!known(ms) || ms < 0) return UNKNOWN;
  const { date, clock } = wallTime(ms);
  return date === wallTime(Date.now()).date ? clock : `${date} ${clock}`;
}

/** 2026-01-31 14:03:05.123 in the chosen time zone */
export function exactTime(ms) {
  if (!known(ms) || ms < 0) return UNKNOWN;
  const { date, clock, ms: fraction } = wallTime(ms);
  return `${date} ${clock}.${fraction}`;
}

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/** 14:03:05.123 today, 31 Jan 14:03:05 otherwise, with the year when it is another one */
export function shortTime(ms) {
  if (!known(ms) || ms < 0) return UNKNOWN;
  const { date, clock, ms: fraction } = wallTime(ms);
  const today = wallTime(Date.now()).date;
  if (date === today) return `${clock}.${fraction}`;
  const [year, month, day] = date.split('-');
  return `${Number(day)} ${MONTHS[month - 1]} ${year === today.slice(0, 4) ? '' : `${year} `}${clock}`;
}

/** "12 s ago" */
export const ago = (ms, now = Date.now()) => (known(ms) ? `${duration(Math.max(0, now - ms))} ago` : UNKNOWN);

/** The length of a list, which is a lower bound while some brokers have not responded. */
export const listed = ({ total, unresponsive }, one) => (!unresponsive.length ? plural(total, one) : total ? `at least ${plural(total, one)}` : `unknown number of ${one}s`);

/** "1 partition", "3 partitions" */
export const plural = (number, one, many = `${one}s`) => `${count(number)} ${number === 1 ? one : many}`;
