import { html } from '../lib/html.js';
import { currentPath } from '../lib/prefix.js';
import { useConnection, useNoQuorum, useReadOnly } from '../lib/live.js';
import { useOtherNodes } from '../lib/other-nodes.js';
import { Icon } from './Icon.js';

/** The main region. `fills` is for pages with their own scroll area, such as long lists. */
export function Page({ fills = false, children }) {
  const readOnly = useReadOnly();
  const lost = useConnection() === 'lost';
  const noQuorum = useNoQuorum();
  const others = useOtherNodes();
  return html`<main id="page" class="page ${fills ? 'fills' : ''}" tabindex="-1">
    ${lost && html`<div class="ribbon bad" role="alert"><${Icon} name="warning" />
      <span>The connection to the broker was lost. The page shows the last known state and reconnects automatically.
        ${others.length > 0 && html` You can also continue on ${others.map(({ broker, url }, index) => html`${index > 0 && ', '}<a key=${url} href=${url + currentPath() + location.search}>broker ${broker}</a>`)}.`}</span></div>`}
    ${noQuorum && !lost && html`<div class="ribbon bad" role="alert"><${Icon} name="warning" /><span>${noQuorum} Leaders and ISRs shown here are the last known ones.</span></div>`}
    ${readOnly && html`<div class="ribbon"><${Icon} name="warning" /><span>${readOnly} Changes are disabled.</span></div>`}
    ${children}
  </main>`;
}
