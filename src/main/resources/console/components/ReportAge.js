// Views that poll read the brokers' reports in the ISR map, instead of making the broker query every other one.
import { html } from '../lib/html.js';
import { duration } from '../lib/format.js';

/** The query that accepts reports. A broker without such a recent one is queried, so a hung broker is still noticed. */
export const REPORTED = { max_age_ms: 10_000 };

/** The age of the oldest report behind some rows. Renders nothing if all their brokers were queried. */
export function ReportAge({ of: rows = [] }) {
  const ms = rows.reduce((oldest, row) => Math.max(oldest, row?.age_ms ?? 0), 0);
  if (!ms) return null;
  return html`<small class="quiet nowrap" title="Each broker publishes a report every 5 seconds">Reported ${duration(Math.ceil(ms / 1000) * 1000)} ago</small>`;
}
