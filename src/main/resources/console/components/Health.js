import { html } from '../lib/html.js';
import { useAlerts } from '../lib/alerts.js';
import { healthOf, healthText } from '../lib/health.js';
import { usePhone } from '../lib/phone.js';
import { Badge } from './parts.js';

/** The health of a group or of one of its partitions. A group that rejects its jobs has no lag, so it would appear to keep up. */
export function Health({ of }) {
  const phone = usePhone();
  const group = of.group_id ?? of.group;
  const failed = useAlerts().value?.alerts.find((alert) => alert.name === 'failed_jobs' && group && alert.group === group);
  return failed && !healthOf(of).alert
    ? html`<${Badge} tone="warn" title=${failed.message}>failed jobs<//>`
    : html`<${Badge} tone=${healthOf(of).tone}>${phone ? healthOf(of).label : healthText(of)}<//>`;
}

export const HEALTH_COLUMN = { key: 'health', title: 'Health', width: '200px', cell: (row) => html`<${Health} of=${row} />` };
