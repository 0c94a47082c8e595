import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { Link } from '../lib/router.js';
import { bytes, count, exactTime, plural } from '../lib/format.js';
import { Page } from '../components/Page.js';
import { Table } from '../components/Table.js';
import { Badge, ChangeButton, Choice, Figure, Meter, Nodes, PageHead, Panel } from '../components/parts.js';
import { Empty, Failed, Loaded, Loading, Problem } from '../components/states.js';
import { REPORTED, ReportAge } from '../components/ReportAge.js';
import { brokerLink, keyLink, messagesButton, messagesHref, partitionHref, topicLink } from './links.js';
import { CancelMoveDialog, ElectDialog, RecreateDialog, UncleanElectDialog } from './partition-changes.js';
import { ReassignDialog } from './reassign.js';
import { PartitionState } from './topic-partitions.js';

/** One partition: its replicas, its segments on disk, and its hot keys. */
export default function PartitionPage({ params: { topic, partition } }) {
  const [dialog, setDialog] = useState('');
  const load = useLoad(
    async (signal) => {
      const [registered, described] = await Promise.all([get(path`/admin/topics/${topic}`, {}, signal), get(path`/admin/topics/${topic}/replicas`, REPORTED, signal)]);
      const here = ({ partition: number }) => String(number) === partition;
      return { viewOf: registered.view_of, count: registered.partitions.length, registered: registered.partitions.find(here), replicas: described.partitions.find(here)?.replicas ?? [] };
    },
    [topic, partition],
    { everyMs: 5_000 },
  );
  const title = `${topic}-${partition}`;
  if (!load.value?.registered) {
    const { count: partitions } = load.value ?? {};
    return html`<${Page}><${PageHead} title=${title} />${load.error
      ? html`<${Failed} error=${load.error} retry=${load.reload} about=${{ list: 'topics', name: topic, href: (name) => partitionHref({ topic: name, partition }) }} />`
      : load.value
        ? html`<${Empty} title="Partition “${partition}” of ${topic} not found">${partitions === 1 ? 'The topic has only partition 0' : `The topic has partitions 0 to ${partitions - 1}`}. See ${topicLink(topic)}.<//>`
        : html`<${Loading} />`}<//>`;
  }
  const { registered, replicas, viewOf } = load.value;
  const leader = replicas.find(({ broker }) => broker === registered.leader);
  const led = registered.leader === registered.replicas[0] ? 'The preferred replica is already the leader.' : registered.leader < 0 ? 'No eligible replica is available.' : '';
  return html`<${Page}>
    <${PageHead} title=${title} about=${html`<span class="bar"><${PartitionState} partition=${registered} /><${Nodes} partition=${registered} />
        <span>Topic: ${topicLink(topic)}</span></span>`}>
      ${messagesButton(topic, { partitions: partition })}
      ${viewOf ? html`<${Link} class="button" href=${partitionHref({ topic: viewOf, partition })}>Open ${viewOf}-${partition}<//>` : html`
      <${ChangeButton} needs=${{ cluster: 'ALTER' }} reason=${led} onClick=${() => setDialog('elect')}>Elect preferred leader<//>
      ${moving(registered) && html`<${ChangeButton} needs=${{ cluster: 'ALTER' }} onClick=${() => setDialog('cancel')}>Cancel reassignment<//>`}
      <${ChangeButton} needs=${{ cluster: 'ALTER' }} onClick=${() => setDialog('reassign')}>Reassign<//>`}
    <//>
    <${Problem} error=${load.error} />
    ${registered.leader < 0 && !viewOf && html`<${Offline} partition=${registered} onRecreate=${() => setDialog('recreate')} onUnclean=${() => setDialog('unclean')} />`}
    <dl class="figures">
      <${Figure} name="Leader" note="epoch ${registered.leader_epoch}">${registered.leader < 0 ? 'none' : registered.leader}<//>
      <${Figure} name="Log start offset" note="earliest available">${count(leader?.log_start_offset)}<//>
      <${Figure} name="High watermark" note="limit for consumers">${count(leader?.high_watermark)}<//>
      <${Figure} name="Last stable offset" 
        note=${leader && leader.last_stable_offset < leader.high_watermark ? 'a transaction is open' : 'no open transaction'}>${count(leader?.last_stable_offset)}<//>
      <${Figure} name="Size" note="on the leader">${bytes(leader?.size_bytes)}<//>
    </dl>
    <${Replicas} registered=${registered} replicas=${replicas} />
    ${registered.leader >= 0 && !viewOf && html`<div class="columns">
      <${Segments} topic=${topic} partition=${partition} registered=${registered} />
      <${HottestKeys} topic=${topic} partition=${partition} />
    </div>`}
    ${dialog === 'elect' && html`<${ElectDialog} partitions=${[registered]} onClose=${() => setDialog('')} onDone=${load.reload} />`}
    ${dialog === 'unclean' && html`<${UncleanElectDialog} partition=${registered} onClose=${() => setDialog('')} onDone=${load.reload} />`}
    ${dialog === 'recreate' && html`<${RecreateDialog} partition=${registered} onClose=${() => setDialog('')} onDone=${load.reload} />`}
    ${dialog === 'cancel' && html`<${CancelMoveDialog} partition=${registered} onClose=${() => setDialog('')} onDone=${load.reload} />`}
    ${dialog === 'reassign' && html`<${ReassignDialog} partitions=${[registered]} onClose=${() => setDialog('')} onDone=${load.reload} />`}
  <//>`;
}

/** Why a partition is offline, and the options: wait for its replicas, or accept data loss. */
function Offline({ partition: { isr, elr = [], log_ends: ends = [], offline_replicas: away, replicas }, onRecreate, onUnclean }) {
  const eligible = [...isr, ...elr];
  const gone = eligible.filter((node) => away.includes(node));
  const last = gone.length ? gone : eligible;
  const others = replicas.filter((node) => !away.includes(node));
  const lossy = { needs: { cluster: 'ALTER' }, class: 'danger' };
  return html`<${Panel} title="Partition offline: clients cannot produce or consume"><div class="inside trouble"><section>
      ${last.length === 0 ? html`<p>The last in-sync replicas may have lost records. The partition recovers automatically when all replicas are running with their log directories.</p>`
    : html`<p>The latest acknowledged records are on ${last.map((node, index) => html`${index > 0 && ', '}${brokerLink(node)}`)}, which ${gone.length ? (last.length === 1 ? 'is down' : 'are down') : 'cannot currently become the leader'}.
        The partition recovers automatically, without data loss, when ${last.length === 1 ? 'that broker' : 'one of these brokers'} is restarted.</p>`}
      ${ends.map(({ broker, end_offset: end, lost_records: lost }) => html`<p key=${broker}>Broker ${broker} ${lost && 'has lost records and '}${end < 0 ? 'cannot open its log' : `has end offset ${end}`}.</p>`)}</section>
    <section><p>If a restart is not possible:</p><div class="bar">${others.length
      ? html`<${ChangeButton} ...${lossy} onClick=${onUnclean}>Elect ${others.length === 1 ? `broker ${others[0]}` : 'the most recent log'} (unclean election)<//>`
      : html`<${ChangeButton} ...${lossy} onClick=${onRecreate}>Recreate without its records<//>`}</div></section></div><//>`;
}

const moving = ({ adding, removing }) => adding.length + removing.length > 0;

function Replicas({ registered, replicas }) {
  // A broker that is down does not report its replica.
  const rows = registered.replicas.map((broker) => replicas.find((each) => each.broker === broker) ?? { broker, away: true });
  const columns = [
    { key: 'broker', title: 'Broker', width: '80px', cell: ({ broker }) => html`<strong>${broker}</strong>` },
    { key: 'role', title: 'Role', width: '180px', cell: ({ broker, away }) => html`<span class="bar">
        ${broker === registered.leader ? html`<${Badge} tone="accent">leader<//>` : away ? html`<${Badge} tone="bad">offline<//>` : html`<span>follower</span>`}
        ${!registered.isr.includes(broker) && html`<${Badge} tone="warn">out of sync<//>`}</span>` },
    { key: 'lag', title: 'Lag', number: true, width: '110px', about: 'Records behind the leader', cell: ({ lag }) => count(lag) },
    { key: 'end', title: 'Log end offset', number: true, width: '140px', cell: ({ log_end_offset: end }) => count(end) },
    { key: 'size', title: 'Size', number: true, width: '110px', cell: ({ size_bytes: size }) => bytes(size) },
    { key: 'directory', title: 'Log directory', cell: ({ directory }) => html`<code>${directory}</code>` },
  ];
  return html`<${Panel} title="Replicas" actions=${html`<${ReportAge} of=${replicas} />`}><${Table} bare label="Replicas" columns=${columns} rows=${rows} rowKey=${({ broker }) => broker} /><//>`;
}

const SEGMENT_COLUMNS = [
  { key: 'base', title: 'Base offset', number: true, cell: ({ base_offset: base }) => count(base) },
  { key: 'end', title: 'End offset', number: true, cell: ({ end_offset: end }) => count(end) },
  { key: 'size', title: 'Size', number: true, width: '90px', cell: ({ size_bytes: size }) => bytes(size) },
  { key: 'newest', title: 'Largest timestamp', width: '190px', cell: ({ largest_timestamp_ms: ms, active }) =>
    (active ? html`<${Badge} tone="accent">active<//>` : html`<span class="nowrap">${exactTime(ms)}</span>`) },
];

function Segments({ topic, partition, registered }) {
  const [broker, setBroker] = useState(registered.leader >= 0 ? registered.leader : registered.replicas[0]);
  const load = useLoad((signal) => get(path`/admin/topics/${topic}/partitions/${partition}/segments`, { broker }, signal), [topic, partition, broker], { everyMs: 10_000 });
  const choice = registered.replicas.length > 1 && html`<${Choice} label="Broker" value=${broker}
    options=${registered.replicas.map((node) => [node, `Broker ${node}`])} onChange=${setBroker} />`;
  return html`<${Panel} title="Segments on disk" actions=${choice}><${Loaded} from=${load} what="Loading segments">${({ segments }) =>
    html`<${Table} bare label="Segments" columns=${SEGMENT_COLUMNS} rows=${[...segments].reverse()} rowKey=${({ base_offset: base }) => base} />`}<//><//>`;
}

/** The most frequent keys in the latest records. Loaded on demand, because the broker has to read the end of the log. */
function HottestKeys({ topic, partition }) {
  const [asked, setAsked] = useState(0);
  const keys = path`/admin/topics/${topic}/partitions/${partition}/keys`;
  const load = useLoad((signal) => (asked ? get(keys, {}, signal) : Promise.resolve(null)), [keys, asked]);
  const look = html`<button type="button" disabled=${asked > 0 && load.loading} onClick=${() => setAsked(asked + 1)}>${asked ? 'Scan again' : 'Scan'}</button>`;
  return html`<${Panel} title="Hot keys" actions=${look}>
    ${!asked ? html`<div class="inside quiet">The broker scans the last 8 MB of the partition and counts the records for each key.</div>`
      : html`<${Loaded} from=${load.value === null ? { ...load, value: undefined } : load} what="Scanning the end of the log">${(found) =>
        html`<${Keys} topic=${topic} partition=${partition} found=${found} />`}<//>`}
  <//>`;
}

function Keys({ topic, partition, found }) {
  if (!found.keys.length) return html`<${Empty} title="No hot keys">No key stands out in the last ${plural(found.records, 'record')}.<//>`;
  const columns = [
    { key: 'key', title: 'Key', cell: (each) => keyLink(each, (search) => messagesHref(topic, { partitions: partition, ...search })) },
    { key: 'records', title: 'Records', number: true, width: '96px', cell: ({ records }) => count(records) },
    { key: 'share', title: 'Share', width: '120px', cell: ({ records, key_base64: raw }) => html`<${Meter} share=${records / found.records} label="Share of ${raw}" />` },
  ];
  return html`<${Table} bare label="Hot keys" columns=${columns} rows=${found.keys} rowKey=${({ key_base64: raw }) => raw} />
    <div class="inside quiet">Scanned ${plural(found.records, 'record')} from offset ${count(found.from_offset)}${
      found.records_without_key > 0 && `, ${count(found.records_without_key)} without a key`}.</div>`;
}
