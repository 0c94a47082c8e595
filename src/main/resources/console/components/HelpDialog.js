import { html } from '../lib/html.js';
import { prefixed } from '../lib/prefix.js';
import { keysNow } from '../lib/keys.js';
import { Dialog } from './Dialog.js';

const ALWAYS = [
  ['↑ ↓', 'Move between rows'],
  ['Enter', 'Open the selected row'],
  ['Esc', 'Close a dialog or leave a field'],
];

/** Lists the keyboard shortcuts of the current page. */
export function HelpDialog({ onClose }) {
  const keys = [...keysNow().map(({ key, label }) => [key, label]), ...ALWAYS];
  const assets = new URL('..', import.meta.url).pathname;
  return html`<${Dialog} title="Keyboard shortcuts" onClose=${onClose}>
    <ul class="keys">${keys.map(([key, label]) => html`<li key=${key}>
      <span>${label}</span>
      <span class="nowrap">${key.split(' ').map((one, index) => html`<kbd key=${index}>${one}</kbd> `)}</span>
    </li>`)}</ul>
    <p class="quiet">Every console operation is also available in the <a href=${prefixed('/openapi.json')}>HTTP API</a>. The console uses Preact (<a href="${assets}vendor/preact-license.txt">license</a>),
      htm (<a href="${assets}vendor/htm-license.txt">license</a>) and uPlot (<a href="${assets}vendor/uplot-license.txt">license</a>).</p>
  <//>`;
}
