// What a page shows while it has nothing to show, and when something went wrong.
import { useEffect, useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { brokerNames } from '../lib/format.js';
import { useRefusal } from '../lib/live.js';
import { Icon } from './Icon.js';
import { Missing } from './Missing.js';

/** Appears only when loading takes long enough to be noticed. */
export function Loading({ what = 'Loading' }) {
  return html`<div class="state late" role="status"><span class="spin" /><span>${what} …</span></div>`;
}

/** What is going on, once it takes longer than a moment, with the seconds: so one sees that it is alive, and need not try again. */
export function Waiting({ what }) {
  const [seconds, setSeconds] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => setSeconds((before) => before + 1), 1_000);
    return () => clearInterval(timer);
  }, []);
  return seconds > 0 && html`<span class="waiting push" role="status"><span class="spin" /><span>${what} <span aria-hidden="true">${seconds} s</span></span></span>`;
}

export function Empty({ title, children, icon = 'empty' }) {
  return html`<div class="state"><${Icon} name=${icon} size="28" /><strong>${title}</strong><p>${children}</p></div>`;
}

/** In place of what the live state of the cluster tells, until that is there: it may be that this user may not see it. */
export function ClusterUnseen({ what }) {
  const refusal = useRefusal();
  return refusal ? html`<${Failed} error=${refusal} />` : html`<${Loading} what=${what} />`;
}

/**
 * A failed question in place of its answer. What the node says of things that are not there is for programs: `about` names what the page is
 * about, as Missing takes it.
 */
export function Failed({ error, retry, about }) {
  if (error.status === 404 && about) return html`<${Missing} ...${about} />`;
  if (error.status === 403) return html`<div class="state"><${Icon} name="access" size="28" /><strong>You may not see this</strong><p>${error.message}</p></div>`;
  return html`<div class="state wrong" role="alert">
    <${Icon} name="warning" size="28" /><strong>${error.status === 404 ? 'Not there' : 'This could not be loaded'}</strong>
    <p>${error.status === 404 ? 'It was never made, or it was deleted.' : error.message}</p>
    ${retry && html`<button type="button" onClick=${retry}>Try again</button>`}
  </div>`;
}

/** A problem above something that is still shown: the sentence of the node. That there is no node is said once, by the page. */
export function Problem({ error }) {
  if (!error) return null;
  return html`<div class="problem ${error.status === 0 ? 'unreachable' : ''}" role="alert"><${Icon} name="warning" /><span>${error.message}</span></div>`;
}

/** Above a list that lacks what some brokers hold; `what` names its rows. */
export function Incomplete({ unanswered = [], what }) {
  if (!unanswered.length) return null;
  return html`<div class="problem" role="status"><${Icon} name="warning" /><span>${brokerNames(unanswered)} did not respond. ${what} there are unknown and missing from this list.</span></div>`;
}

/** The usual three ways of a question: not answered yet, failed, answered. */
export function Loaded({ from, what, about, children }) {
  if (from.value === undefined) return from.error ? html`<${Failed} error=${from.error} retry=${from.reload} about=${about} />` : html`<${Loading} what=${what} />`;
  return html`${from.error && html`<${Problem} error=${from.error} />`}${children(from.value)}`;
}
