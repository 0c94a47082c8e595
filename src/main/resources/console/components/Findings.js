// Current problems, one per line: the message, its duration, and the suggested action.
import { html } from '../lib/html.js';
import { alertId, mergeOutage } from '../lib/alerts.js';
import { duration } from '../lib/format.js';
import { Link } from '../lib/router.js';
import { nextStep } from '../pages/next-steps.js';
import { Icon } from './Icon.js';

/** "12 s", "3 min" */
export const Since = ({ alert: { since } }) => (since ? html`<span class="quiet nowrap">for ${duration(Math.max(1000, Math.floor((Date.now() - since) / 1000) * 1000))}</span>` : null);

const KEY_CHARS = 60;
const shortened = (text, cut) => (cut || text.length > KEY_CHARS ? `${text.slice(0, KEY_CHARS)}…` : text);

/** The most frequent keys of a hot partition. The broker sends them only to users who may read the topic. */
export const HotKeys = ({ keys = [] }) => keys.length > 0 && html` Most frequent keys: ${keys.map(({ key, key_base64: raw, key_truncated: cut, share }, index) =>
  html`${index > 0 && ', '}<code>${shortened(key ?? `base64 ${raw}`, cut)}</code> (${(100 * share).toFixed(1)}%)`)}.`;

/** Lists alerts in the given order, pending ones in gray, and an outage as one row. `here` omits the action link, for the page that it would lead to. */
export function Findings({ label, alerts, here = false }) {
  return html`<ul class="findings" aria-label=${label}>${mergeOutage(alerts).map((alert) => {
    const step = !here && nextStep(alert);
    return html`<li key=${alertId(alert) + Boolean(alert.pending)} class="${alert.severity} ${alert.pending ? 'pending' : ''}">
      <${Icon} name=${alert.severity === 'notice' ? 'bell' : 'warning'} />
      <span class="what">${alert.message}${alert.muted && html` <span class="quiet">Notifications are muted.</span>`}<${HotKeys} keys=${alert.keys} />${alert.links?.map(({ href, label }) => html` <${Link} class="related" href=${href}>${label}<//>`)}${alert.effects?.map(({ message }) => html`<span class="effect">${message}</span>`)}</span>
      <${Since} alert=${alert} />
      ${step && html`<${Link} class="button" href=${step.href}>${step.label}<//>`}
    </li>`;
  })}</ul>`;
}
