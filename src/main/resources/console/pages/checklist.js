import { html } from '../lib/html.js';
import { get } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { plural } from '../lib/format.js';
import { Icon } from '../components/Icon.js';
import { Page } from '../components/Page.js';
import { Badge, PageHead } from '../components/parts.js';
import { Loaded } from '../components/states.js';

/** The broker puts commands in single quotes. */
const withCommands = (text) => text.split(/(?<=^| )'([^']+)'/).map((part, index) => (index % 2 ? html`<code>${part}</code>` : part));

function Check({ check: { name, summary, complete, findings, muted } }) {
  const title = name[0].toUpperCase() + name.slice(1);
  const [tone, label] = findings.length ? ['warn', plural(findings.length, 'finding')] : !complete ? ['', 'not fully checked'] : muted.length ? ['', 'findings muted'] : ['good', 'no findings'];
  return html`<section>
    <h2>${title} <${Badge} tone=${tone}>${label}<//></h2>
    <p class="quiet">${summary}${muted.length > 0 && ` Muted: ${muted.join(', ')}.`}</p>
    ${findings.length > 0 && html`<ul class="findings" aria-label=${`${title} findings`}>${findings.map((finding) => html`<li key=${finding.reason}>
      <${Icon} name="warning" />
      <span class="what">${finding.reason}<span class="effect">${withCommands(finding.fix)}</span></span>
      <span class="quiet">${finding.name}</span>
    </li>`)}</ul>`}
  </section>`;
}

/** The production checklist. It measures the disks, so it runs only on request. */
export default function ChecklistPage() {
  const load = useLoad((signal) => get('/admin/checklist', {}, signal), []);
  const count = load.value?.checks.flatMap(({ findings }) => findings).length;
  return html`<${Page}>
    <${PageHead} title="Production check" about=${load.value ? (count ? plural(count, 'finding') : load.value.checks.every(({ complete }) => complete) ? 'No findings' : 'No findings, but not fully checked') : ' '}>
      <button type="button" class="button" onClick=${load.reload}>Check again</button>
    <//>
    <${Loaded} from=${load} what="Checking the cluster">${({ checks }) => checks.map((check) => html`<${Check} key=${check.name} check=${check} />`)}<//>
  <//>`;
}
