// The time zone for displaying and entering times. It defaults to the browser's zone, and the browser stores the choice.
import { Store } from './store.js';

const KEY = 'millrace.zone';
const OWN = Intl.DateTimeFormat().resolvedOptions().timeZone;
const formatters = new Map();

function kept() {
  try {
    const name = localStorage.getItem(KEY);
    if (name) formatter(name); // Throws for a zone that this browser does not know.
    return name ?? '';
  } catch {
    return '';
  }
}

/** A name such as Europe/Berlin; empty for the zone of the browser. */
export const zone = new Store(kept());
export const zoneName = () => zone.value || OWN;
export const zones = () => ['UTC', ...Intl.supportedValuesOf('timeZone').filter((name) => name !== 'UTC')];

export function chooseZone(name) {
  const next = name === OWN ? '' : name;
  try {
    if (next) localStorage.setItem(KEY, next);
    else localStorage.removeItem(KEY);
  } catch {
    // Storage is unavailable, so the choice lasts until the page is closed.
  }
  zone.set(next);
}

function formatter(name) {
  let made = formatters.get(name);
  if (!made) {
    made = new Intl.DateTimeFormat('en-GB', { timeZone: name, hourCycle: 'h23', year: 'numeric', month: '2-digit', day: '2-digit', hour: '2-digit', minute: '2-digit', second: '2-digit' });
    formatters.set(name, made);
  }
  return made;
}

/** The wall-clock time in the selected zone: {date: '2026-01-31', clock: '14:03:05', ms: '123'}. */
export function wallTime(ms) {
  const parts = {};
  for (const { type, value } of formatter(zoneName()).formatToParts(ms)) parts[type] = value;
  const fraction = String(((ms % 1000) + 1000) % 1000).padStart(3, '0');
  return { date: `${parts.year.padStart(4, '0')}-${parts.month}-${parts.day}`, clock: `${parts.hour}:${parts.minute}:${parts.second}`, ms: fraction };
}

/** A timestamp as the value of a datetime-local input. */
export function toField(ms) {
  const { date, clock, ms: fraction } = wallTime(ms);
  return `${date}T${clock}.${fraction}`;
}

/** The timestamp of a datetime-local value in the selected zone; NaN if the value is incomplete. */
export function fromField(text) {
  const asUtc = Date.parse(`${text}Z`);
  if (Number.isNaN(asUtc)) return NaN;
  // The UTC offset is computed twice, because the first result can be from the other side of a daylight saving change.
  const distance = (ms) => Date.parse(`${toField(ms)}Z`) - ms;
  const first = asUtc - distance(asUtc);
  return asUtc - distance(first);
}
