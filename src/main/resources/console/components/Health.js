import { html } from '../lib/html.js';
import { healthOf, healthText } from '../lib/health.js';
import { Badge } from './parts.js';

/** The health of a group or of one of its partitions. */
export const Health = ({ of }) => html`<${Badge} tone=${healthOf(of).tone}>${healthText(of)}<//>`;

export const HEALTH_COLUMN = { key: 'health', title: 'Health', width: '212px', cell: (row) => html`<${Health} of=${row} />` };
