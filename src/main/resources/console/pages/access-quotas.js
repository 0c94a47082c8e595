import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get } from '../lib/api.js';
import { localPages, useLoad } from '../lib/load.js';
import { useQuery } from '../lib/router.js';
import { count, plural } from '../lib/format.js';
import { clientName, entityName, quotaLabel, quotaValue, waitText } from '../lib/quotas.js';
import { Icon } from '../components/Icon.js';
import { SearchBox } from '../components/SearchBox.js';
import { Table, VirtualTable } from '../components/Table.js';
import { Badge, ChangeButton, Meter } from '../components/parts.js';
import { Empty, Incomplete, Loaded, Problem } from '../components/states.js';
import { QuotaDialog } from './access-quota-changes.js';
import { brokerLink } from './links.js';

/** Those that are looked at first: who waits, and who uses most of what there is. */
const SHOWN = 50;

const useColumns = (several) => [
  { key: 'client', title: 'Client', least: 110, cell: (client) => html`<span class="anywhere">${clientName(client)}</span>` },
  { key: 'quota', title: 'Quota', width: '110px', cell: ({ quota }) => quotaLabel(quota) },
  { key: 'use', title: 'Uses', width: '210px', cell: ({ quota, used, rate }) => html`${quotaValue(quota, used)} <span class="quiet">of ${quotaValue(quota, rate)}</span>
    <${Meter} share=${(used ?? 0) / rate} label="Used" />` },
  { key: 'wait', title: 'State', width: '130px', cell: ({ wait_ms: wait }) => (wait > 0 ? html`<${Badge} tone="warn">${waitText(wait)}<//>` : html`<span class="quiet">within it</span>`) },
  { key: 'entity', title: 'Because of', spare: true, least: 110, cell: ({ entity }) => html`<span class="anywhere">the quota of ${entityName(entity)}</span>` },
  ...(several ? [{ key: 'broker', title: 'On', spare: true, width: '100px', cell: ({ broker }) => brokerLink(broker) }] : []),
];

const setColumns = (change) => [
  { key: 'entity', title: 'Whose', width: '34%', least: 120, cell: ({ entity }) => html`<span title=${entityName(entity)}>${entityName(entity)}</span>` },
  { key: 'quotas', title: 'At most', least: 150, cell: ({ quotas }) => Object.entries(quotas).sort().map(([name, rate]) => `${quotaLabel(name)} ${quotaValue(name, rate)}`).join(' · ') },
  { key: 'change', title: 'Change', hidden: true, stays: true, width: '110px', cell: (row) => html`<${ChangeButton} needs=${{ cluster: 'ALTER_CONFIGS' }} onClick=${() => change(row)} aria-label="Change the quota of ${entityName(row.entity)}">Change<//>` },
];

/** How much clients may use, what they use, and who has to wait because of it. */
export function Quotas({ head }) {
  const [{ search = '' }, setQuery] = useQuery();
  const [dialog, setDialog] = useState(null);
  const set = useLoad((signal) => get('/admin/quotas', {}, signal), [], { everyMs: 5_000 });
  const use = useLoad((signal) => get('/admin/quotas/use', {}, signal), [], { everyMs: 2_000 });
  const clients = use.value?.clients ?? [];
  const waiting = clients.filter(({ wait_ms: wait }) => wait > 0).length;
  const several = new Set(clients.map(({ broker }) => broker)).size > 1;
  const quotas = set.value?.quotas ?? [];
  const found = quotas.filter(({ entity }) => entityName(entity).toLowerCase().includes(search.toLowerCase()))
    .sort((one, other) => entityName(one.entity).localeCompare(entityName(other.entity)));
  const about = set.value ? `${plural(quotas.length, 'quota')}${waiting ? `; ${plural(waiting, 'client')} ${waiting === 1 ? 'has' : 'have'} to wait` : ''}` : ' ';
  return html`
    ${head(about, html`<${ChangeButton} needs=${{ cluster: 'ALTER_CONFIGS' }} class="primary" onClick=${() => setDialog({})}><${Icon} name="plus" />Set a quota<//>`)}
    ${use.error && use.error.message !== set.error?.message && html`<${Problem} error=${use.error} />`}
    <${Incomplete} unanswered=${use.value?.unanswered} what="Clients" />
    ${clients.length > 0 && html`<section class="busy"><h2>In use now</h2>
      <${Table} label="What clients use" airy columns=${useColumns(several)} rows=${clients.slice(0, SHOWN)} rowKey=${(client) => JSON.stringify([client.broker, client.user, client.client_id, client.quota])} />
      ${clients.length > SHOWN && html`<p class="quiet">and ${count(clients.length - SHOWN)} more, who use less</p>`}</section>`}
    <${Loaded} from=${set} what="Reading the quotas">${() => (quotas.length === 0
      ? html`<${Empty} title="There are no quotas">Everybody may use as much as there is. A quota keeps a busy client from slowing its neighbours.<//>`
      : html`<div class="bar"><${SearchBox} label="Search quotas" value=${search} onSearch=${(text) => setQuery({ search: text })} /></div>
        ${found.length === 0
          ? html`<${Empty} title="No quota is for “${search}”">The quota of every user, or of every client id, may apply.<//>`
          : html`<${VirtualTable} label="Quotas" columns=${setColumns(setDialog)} pages=${localPages(found)} rowKey=${({ entity }) => JSON.stringify(entity)} />`}`)}<//>
    ${dialog && html`<${QuotaDialog} of=${dialog} onClose=${() => setDialog(null)} onDone=${() => { set.reload(); use.reload(); }} />`}`;
}
