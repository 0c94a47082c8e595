// Small shared components.
import { useState } from '../vendor/preact-hooks.js';
import { copy } from './clipboard.js';
import { html } from '../lib/html.js';
import { useCluster, useReadOnly } from '../lib/live.js';
import { useLack } from '../lib/rights.js';
import { Link } from '../lib/router.js';
import { Icon } from './Icon.js';

/** A status label. tone: good | warn | bad | accent, or none for a neutral one. */
export function Badge({ tone = '', title, children }) {
  return html`<span class="badge ${tone}" title=${title}>${children}</span>`;
}

/** The page header: title, subtitle and actions. */
export function PageHead({ title, about, children }) {
  return html`<div class="page-head">
    <div class="titles"><h1>${title}</h1>${about && html`<p>${about}</p>`}</div>
    ${children && html`<div class="bar">${children}</div>`}
  </div>`;
}

export function Panel({ title, actions, children, ...rest }) {
  return html`<section class="panel" ...${rest}>
    <header><h2>${title}</h2>${actions}</header>
    ${children}
  </section>`;
}

/** An item of `<dl class="figures">`: a metric with its name and a note. */
export function Figure({ name, tone = '', note, children }) {
  return html`<div class="figure ${tone}"><dt>${name}</dt><dd>${children}</dd><dd class="note">${note}</dd></div>`;
}

/**
 * A button for a change. It is disabled, with the reason, in read-only mode, without the permission that it `needs` (see lib/rights.js),
 * and while its action is in progress. With `reading`, it also works in read-only mode.
 */
export function ChangeButton({ onClick, reason = '', needs, reading = false, children, ...rest }) {
  const readOnly = useReadOnly();
  const lack = useLack(needs);
  const [busy, setBusy] = useState(false);
  const why = (!reading && readOnly) || lack || reason || (busy ? 'In progress.' : '');
  const press = (event) => {
    const begun = why ? null : onClick(event);
    if (!begun?.finally) return;
    setBusy(true);
    begun.finally(() => setBusy(false));
  };
  // aria-disabled instead of disabled: the button must stay focusable so that keyboard users can read the reason.
  return html`<button type="button" aria-disabled=${why ? 'true' : undefined} title=${why || rest.title}
    onClick=${press} ...${rest} title=${why || rest.title}>${children}${why && html`<span class="only-for-readers"> (${why})</span>`}</button>`;
}

/** The tabs of a page. The current one is the URL parameter `tab`. */
export function Tabs({ tabs, current, href }) {
  return html`<nav class="tabs" aria-label="Tabs">
    ${tabs.map(([name, label, tally]) => html`<${Link} key=${name} href=${href(name)} aria-current=${name === current ? 'true' : undefined}>
      ${label}${tally !== undefined && html`<span class="tally">${tally}</span>`}<//>`)}
  </nav>`;
}

/** A segmented control. Options are [value, label]. */
export function Choice({ label, options, value, onChange }) {
  return html`<div class="choice" role="group" aria-label=${label}>
    ${options.map(([each, name]) => html`<button type="button" key=${each} aria-pressed=${each === value ? 'true' : 'false'}
      onClick=${() => onChange(each)}>${name}</button>`)}
  </div>`;
}

/** IDs of the brokers that are not active. They are selected as a string so that only a real change causes a render. */
export const useAway = () => (useCluster((cluster) => cluster.brokers.filter(({ state }) => state !== 'ACTIVE').map(({ id }) => id).join(' ')) ?? '').split(' ').filter(Boolean).map(Number);

/** Broker IDs of replicas: the leader is filled, an out-of-sync replica is dashed, and an offline one is struck through. */
export function Nodes({ partition }) {
  const { leader, replicas, isr, offline_replicas: offline = [] } = partition;
  const away = useAway();
  const state = (node) => (offline.includes(node) || away.includes(node) ? 'gone' : !isr.includes(node) ? 'behind' : node === leader ? 'leads' : '');
  const words = { gone: 'offline', behind: 'out of sync', leads: 'leader', '': 'in sync' };
  return html`<span class="nodes">${replicas.map((node) => html`<b key=${node} class=${state(node)} title="Broker ${node}: ${words[state(node)]}">${node}</b>`)}</span>`;
}

/** A usage bar. A `plain` one shows a proportion and has no warning colors. */
export function Meter({ share, label, plain = false }) {
  const percent = Math.round(Math.min(1, Math.max(0, share)) * 100);
  const tone = plain ? '' : percent >= 95 ? 'bad' : percent >= 85 ? 'warn' : '';
  return html`<span class="meter ${tone}" role="img" aria-label="${label}: ${percent} %"><i style=${{ width: `${percent}%` }} /></span>`;
}

/** Copies a text to the clipboard. */
export function CopyButton({ text, what = 'The text', label = 'Copy' }) {
  return html`<button type="button" class="plain square" title=${label} aria-label=${label} onClick=${() => copy(text, what)}><${Icon} name="copy" /></button>`;
}
