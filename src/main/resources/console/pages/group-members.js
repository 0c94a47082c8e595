import { html } from '../lib/html.js';
import { ago, plural } from '../lib/format.js';
import { get } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { quotaLabel, waitText } from '../lib/quotas.js';
import { Link, useQuery } from '../lib/router.js';
import { Table } from '../components/Table.js';
import { Badge } from '../components/parts.js';
import { Empty } from '../components/states.js';
import { Place } from './group-trouble.js';
import { accessHref, httpUserOf, memberHref } from './links.js';

const SHOWN_PARTITIONS = 12;

/** "orders 0, 1, 2 · payments 4" */
function Assigned({ partitions }) {
  if (!partitions.length) return html`<span class="quiet">none</span>`;
  const topics = new Map();
  partitions.slice(0, SHOWN_PARTITIONS).forEach(({ topic, partition }) => topics.set(topic, [...(topics.get(topic) ?? []), partition]));
  const text = [...topics].map(([topic, numbers]) => `${topic} ${numbers.join(', ')}`).join(' · ');
  const more = partitions.length - SHOWN_PARTITIONS;
  return html`<span title=${plural(partitions.length, 'partition')}>${text}${more > 0 && html`<span class="quiet"> and ${more} more</span>`}</span>`;
}

/** Marks a throttled client. Renders nothing if the user is not authorized to view quotas. */
function Throttled({ client, use }) {
  const held = (use ?? []).find((each) => client && each.client_id === client && each.wait_ms > 0);
  return held ? html` <${Link} href=${accessHref('quotas')}><${Badge} tone="warn" title="Quota: ${quotaLabel(held.quota)}">${waitText(held.wait_ms)}<//><//>` : null;
}

/** The members of a group and their assigned partitions. */
export function GroupMembers({ name, group }) {
  const use = useLoad((signal) => get('/admin/quotas/use', {}, signal), [], { everyMs: 5_000 }).value?.clients;
  const [{ member: chosen }] = useQuery();
  const one = group.members.find(({ member }) => member === chosen);
  const owned = new Map();
  group.partitions.forEach((partition) => partition.owner && owned.set(partition.owner, [...(owned.get(partition.owner) ?? []), partition]));
  const columns = [
    { key: 'client', title: 'Client ID', cell: ({ client, instance }) => html`<strong>${client || 'no client ID'}</strong><${Throttled} client=${client} use=${use} />${instance && html` <span class="quiet">instance ${instance}</span>`}` },
    { key: 'host', title: 'Host', width: '150px', cell: (member) => html`<${Place} group=${group} member=${member} />` },
    ...(group.members.some(httpUserOf) ? [{ key: 'user', title: 'HTTP user', width: '150px', cell: (member) => httpUserOf(member) ?? '–' }] : []),
    { key: 'heard', title: 'Last heartbeat', number: true, width: '130px', cell: ({ heartbeat_age_ms: since }) => (since === null ? '–' : ago(Date.now() - since)) },
    { key: 'partitions', title: 'Assigned partitions', cell: ({ member }) => html`<${Assigned} partitions=${owned.get(member) ?? []} />` },
    { key: 'member', title: 'Member ID', spare: true, width: '200px', cell: ({ member }) => html`<code class="quiet" title=${member}>${member.length > 24 ? `${member.slice(0, 10)}…${member.slice(-10)}` : member}</code>` },
  ];
  if (!group.members.length) return html`<${Empty} title="No active members">The committed offsets are retained, and new members resume from them.<//>`;
  return html`${chosen && html`<p class="quiet">${one ? html`Only one member is shown. <${Link} href=${memberHref(name, '')}>Show all members<//>` : `Member ${chosen} has left the group.`}</p>`}
    <${Table} airy label="Members of ${name}" columns=${/share/i.test(group.type) ? columns.filter(({ key }) => key !== 'partitions') : columns} rows=${one ? [one] : [...group.members].sort((one, other) => `${one.client} ${one.host}`.localeCompare(`${other.client} ${other.host}`))} rowKey=${({ member }) => member} />`;
}
