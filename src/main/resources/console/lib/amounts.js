// Sizes and durations with units, such as "5 MB" or "1h30m". The broker accepts them everywhere; the console parses them for display.
import { bytes, duration, plural } from './format.js';

const PART = /([0-9]+(?:\.[0-9]+)?)\s*([a-z]+)\s*/gy;
const TIMES = { ms: 1, s: 1e3, sec: 1e3, m: 6e4, min: 6e4, h: 36e5, hr: 36e5, d: 864e5, w: 6048e5, millisecond: 1, second: 1e3, minute: 6e4, hour: 36e5, day: 864e5, week: 6048e5 };
const SIZES = { b: 1, byte: 1 };
['k', 'm', 'g', 't', 'p'].forEach((prefix, power) => [prefix, `${prefix}b`, `${prefix}i`, `${prefix}ib`].forEach((name) => { SIZES[name] = 1024 ** (power + 1); }));

function read(text, units) {
  const typed = String(text ?? '').trim().toLowerCase();
  if (/^-?[0-9]+(\.[0-9]+)?$/.test(typed)) return Number(typed);
  let sum = 0;
  let end = 0;
  PART.lastIndex = 0;
  for (let part = PART.exec(typed); part; part = PART.exec(typed)) {
    const unit = units[part[2]] ?? units[part[2].replace(/s$/, '')];
    if (!unit) return NaN;
    sum += part[1] * unit;
    end = PART.lastIndex;
  }
  return typed && end === typed.length ? sum : NaN;
}

/** Parses a size, or a rate such as "5 MB/s", into bytes. NaN if invalid. */
export const sizeOf = (text) => read(String(text ?? '').replace(/\s*\/s$/, ''), SIZES);

/** Parses a duration into milliseconds. NaN if invalid. */
export const timeOf = (text) => read(text, TIMES);

const SPELLED = [['week', 6048e5], ['day', 864e5], ['hour', 36e5], ['minute', 6e4], ['second', 1e3]];

/** "7 days", "1 hour 30 minutes". Falls back to the short form if more than two units are needed. */
function spelled(ms) {
  const parts = [];
  let left = ms;
  for (const [name, size] of SPELLED.slice(1)) {
    const whole = Math.floor(left / size);
    if (whole) parts.push(plural(whole, name));
    left -= whole * size;
  }
  if (left || !parts.length) parts.push(plural(left, 'millisecond'));
  return parts.length > 2 ? duration(ms) : parts.join(' ');
}

/** Values above this mean "never" or "no limit". */
const HUGE = 4e15;
const UNITS = { ms: 1, seconds: 1e3, minutes: 6e4, hours: 36e5 };

/** Whether a config is measured in bytes, judging by its name. */
const countsBytes = (name) => /bytes$|bytes\.per\.|buffer\.size$|receive\.size$|throttled\.rate$|_byte_rate$/.test(name);

/** A config value in human-readable form: "7 days" for 604800000 and for 7d. Empty if the config has no unit. */
export function inWords(name, value) {
  if (value === null || value === undefined || value === '') return '';
  const factor = UNITS[name.split('.').at(-1)];
  if (!factor && !countsBytes(name)) return '';
  const typed = /[a-z]/i.test(value);
  const amount = factor ? timeOf(value) * (typed ? 1 : factor) : sizeOf(value);
  if (!Number.isFinite(amount)) return '';
  if (amount < 0 || amount > HUGE) return 'no limit';
  if (factor) return spelled(amount);
  return `${amount >= 1000 ? bytes(amount) : plural(amount, 'byte')}${/per\.second$|rate$/.test(name) ? '/s' : ''}`;
}

/** A byte count as input text: "5 MB" if that is exact, otherwise the plain number. */
export function typedSize(value) {
  for (const [name, size] of [['GB', 2 ** 30], ['MB', 2 ** 20], ['KB', 2 ** 10]]) {
    if (value >= size && value % size === 0) return `${value / size} ${name}`;
  }
  return String(value);
}

/** An ISO 8601 duration of hours, minutes and seconds as input text: "1h30m" for PT1H30M. */
export function typedDuration(iso) {
  let left = Math.round(timeOf(iso.slice('PT'.length)));
  return ['d', 'h', 'm', 's', 'ms'].map((unit) => {
    const whole = Math.floor(left / TIMES[unit]);
    left %= TIMES[unit];
    return whole ? `${whole}${unit}` : '';
  }).join('');
}
