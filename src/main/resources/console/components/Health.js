import { html } from '../lib/html.js';
import { healthOf, healthText } from '../lib/health.js';
import { usePhone } from '../lib/phone.js';
import { Badge } from './parts.js';

/** The health of a group or of one of its partitions. */
export const Health = ({ of }) => html`<${Badge} tone=${healthOf(of).tone}>${usePhone() ? healthOf(of).label : healthText(of)}<//>`;

export const HEALTH_COLUMN = { key: 'health', title: 'Health', width: '200px', cell: (row) => html`<${Health} of=${row} />` };
