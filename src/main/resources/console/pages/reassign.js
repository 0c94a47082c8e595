import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, post } from '../lib/api.js';
import { useCluster } from '../lib/live.js';
import { brokerNames, bytes, count, orUnknown, plural } from '../lib/format.js';
import { Warnings } from '../components/Consequences.js';
import { Field } from '../components/Field.js';
import { PlanDialog, planned } from '../components/PlanDialog.js';
import { Table } from '../components/Table.js';
import { Icon } from '../components/Icon.js';
import { Badge, Nodes, useAway } from '../components/parts.js';
import { carriedOut } from './partition-changes.js';

const SHOWN = 200;
const NAMED = 4;
const id = ({ topic, partition }) => `${topic}-${partition}`;
const same = (one, other) => one.length === other.length && one.every((node, index) => node === other[index]);
const moving = ({ partitions }) => partitions.filter(({ from, to }) => !same(from, to));
const ordered = (text) => text.split(/[\s,]+/).filter(Boolean).map(Number);

/** Brokers that would receive more data than any of their disks has free. */
function tight(moves, disks) {
  const coming = new Map();
  for (const { from, to, size_bytes: size } of moves) {
    for (const broker of to.filter((node) => !from.includes(node))) coming.set(broker, (coming.get(broker) ?? 0) + (size ?? 0));
  }
  const free = (broker) => Math.max(...disks.filter((disk) => disk.broker === broker).map((disk) => disk.usable_bytes));
  return [...coming].filter(([broker, size]) => size > free(broker) && free(broker) >= 0).map(([broker, size]) => ({ broker, size, free: free(broker) }));
}

/** A number before and after the change, with the new value highlighted. */
const NowThen = ({ now, then }) => (now === then ? count(now) : html`<span class="quiet">${count(now)} →</span> <strong>${count(then)}</strong>`);

const BROKER_COLUMNS = [
  { key: 'id', title: 'Broker', cell: ({ id: broker }) => broker },
  { key: 'leads', title: 'Leaders', number: true, cell: (of) => html`<${NowThen} now=${of.leads_before} then=${of.leads_after} />` },
  { key: 'replicas', title: 'Replicas', number: true, cell: (of) => html`<${NowThen} now=${of.replicas_before} then=${of.replicas_after} />` },
];

const place = (replicas, leader) => ({ replicas, isr: replicas, leader });

/** Highlights a reduced replication factor. */
const Copies = ({ from, to }) => to.length < from.length && html` <${Badge} tone="bad">${plural(to.length, 'replica')} instead of ${from.length}<//>`;

const MOVE_COLUMNS = [
  { key: 'partition', title: 'Partition', cell: id },
  { key: 'now', title: 'Current', width: '150px', cell: ({ from, leader }) => html`<${Nodes} partition=${place(from, leader)} />` },
  { key: 'then', title: 'Planned', width: '260px', cell: ({ from, to, message }) => (message ? html`<span class="quiet">${message}</span>` : html`<${Nodes} partition=${place(to, to[0])} /><${Copies} from=${from} to=${to} />`) },
  { key: 'size', title: 'Size', number: true, width: '90px', cell: ({ size_bytes: size }) => orUnknown(bytes, size) },
];

const NEARLY_FULL = 0.05;

/** Brokers whose disks are all full or nearly full. */
const full = (disks) => [...new Set(disks.map(({ broker }) => broker))].filter((broker) =>
  disks.every((disk) => disk.broker !== broker || disk.producers === 'refused' || disk.usable_bytes < disk.total_bytes * NEARLY_FULL));

/**
 * The default target brokers: active ones with free disk space, except `off`. If they are too few for the replication factor and no
 * broker is to be vacated, full brokers are included.
 */
function targets(brokers, disks, off, copies) {
  const ready = brokers.filter(({ id: broker, state, draining, cordoned }) => state === 'ACTIVE' && !draining && !cordoned && String(broker) !== String(off)).map(({ id: broker }) => broker);
  const left = full(disks).filter((broker) => ready.includes(broker));
  const roomy = ready.filter((broker) => !left.includes(broker));
  return off !== undefined || roomy.length >= copies ? { brokers: roomy, left } : { brokers: ready, left: [] };
}

/**
 * Reassigns partitions evenly. The broker proposes the assignment, and the user can select the target brokers.
 *
 * @param off a broker to move the partitions away from
 */
export function ReassignDialog({ partitions, off, onDone, onClose }) {
  const brokers = useCluster((cluster) => cluster.brokers) ?? [];
  const [chosen, setChosen] = useState([]);
  const [replicas, setReplicas] = useState('');
  const [own, setOwn] = useState('');
  const title = `Reassign ${partitions.length === 1 ? id(partitions[0]) : plural(partitions.length, 'partition')}`;
  const wrong = ordered(own).some((node) => !Number.isInteger(node)) ? 'Enter broker IDs separated by commas.' : '';

  const ask = (moves, dryRun, shown) => post('/admin/reassignments', { partitions: moves.map(({ topic, partition, to }) => ({ topic, partition, replicas: to })) }, planned(dryRun, shown));
  async function run(dryRun, shown) {
    if (!dryRun) return carriedOut(await ask(moving(shown), false, shown));
    const named = partitions.map(({ topic, partition }) => ({ topic, partition }));
    const { disks } = await get('/admin/disks', {});
    const chosenFor = targets(brokers, disks, off, Number(replicas) || Math.max(...partitions.map((each) => each.replicas.length)));
    if (!own && !chosen.length && !chosenFor.brokers.length) throw new Error(`No other broker ${chosenFor.left.length ? 'has enough disk space' : 'is available'}. Add a broker, or free up space another way.`);
    const proposal = await post('/admin/reassignments/proposal', { partitions: named, brokers: own ? [] : chosen.length ? chosen : chosenFor.brokers, ...(replicas && !own && { replicas: Number(replicas) }) });
    if (own) proposal.partitions = proposal.partitions.map((each) => ({ ...each, to: ordered(own) }));
    const moves = moving(proposal);
    if (moves.length) {
      const { partitions: checked, plan_id: planId } = await ask(moves, true);
      proposal.plan_id = planId;
      proposal.warnings = [...new Set(checked.flatMap(({ warning }) => warning ?? []))];
      const refused = new Map(checked.filter(({ message }) => message).map((each) => [id(each), each.message]));
      proposal.partitions = proposal.partitions.map((each) => ({ ...each, message: refused.get(id(each)) }));
    }
    proposal.tight = tight(moves, disks);
    proposal.left = own || chosen.length ? [] : chosenFor.left;
    return proposal;
  }
  const toggle = (broker, yes) => setChosen(yes ? [...chosen, broker] : chosen.filter((each) => each !== broker));
  return html`<${PlanDialog} wide title=${title} action="Reassign" inputs=${[chosen, replicas, own]} ready=${!wrong} run=${run}
      worth=${(plan) => moving(plan).some(({ message }) => !message)} onDone=${onDone} onClose=${onClose}
      done=${(result) => `Started reassigning ${plural(result.partitions.filter(({ message }) => !message).length, 'partition')}. Track the progress under Partitions, Reassigning.`}
      plan=${(plan) => html`<${Spread} plan=${plan} own=${Boolean(own)} brokers=${brokers.length} />`}>
    ${!own && brokers.length > 1 && html`<div class="fields">
      <fieldset class="wide"><legend>Brokers</legend><div class="bar">${brokers.map(({ id: broker }) => html`<label class="check" key=${broker}><input type="checkbox"
        checked=${chosen.includes(broker)} onChange=${(event) => toggle(broker, event.currentTarget.checked)} />${broker}</label>`)}
        <span class="quiet">${chosen.length ? '' : off === undefined ? 'Default: all active brokers with free disk space.' : `Default: all active brokers with free disk space, except broker ${off}.`}</span></div></fieldset>
      <${Field} label="Replication factor" kind="number" min="1" max=${brokers.length} placeholder="unchanged" value=${replicas} onInput=${setReplicas} name="replicas" /></div>`}
    <${Field} label=${brokers.length > 1 ? 'Or a custom replica list (preferred leader first)' : 'Replica list (preferred leader first)'} value=${own} onInput=${setOwn} wrong=${wrong} name="own" placeholder=${partitions[0].replicas.join(', ')}
      hint=${partitions.length > 1 ? 'The first broker will lead all selected partitions.' : `Brokers in the cluster: ${brokers.map((broker) => broker.id).join(', ')}`} />
  <//>`;
}

/** Partitions that are not moved, grouped by the broker's reason. */
function Staying({ partitions }) {
  const reasons = new Map();
  for (const each of partitions) {
    if (each.skip_reason) reasons.set(each.skip_reason, [...(reasons.get(each.skip_reason) ?? []), id(each)]);
  }
  return [...reasons].map(([reason, names]) => html`<p class="loss" key=${reason}><${Icon} name="warning" /><span><strong>${names.length > NAMED ? plural(names.length, 'partition') : names.join(', ')}</strong> will not move. ${reason}</span></p>`);
}

/** Warnings for a custom assignment: target brokers that are down, and offline partitions that cannot be replicated. */
function Obstacles({ moves }) {
  const away = useAway();
  const wanted = [...new Set(moves.flatMap(({ from, to }) => to.filter((node) => away.includes(node) && !from.includes(node))))];
  const offline = moves.filter(({ leader }) => leader < 0);
  return html`
    ${wanted.length > 0 && html`<p class="loss"><${Icon} name="warning" /><span>${brokerNames(wanted)} ${wanted.length > 1 ? 'are' : 'is'} down. Replication to a broker starts when it returns.</span></p>`}
    ${offline.length > 0 && html`<p class="loss"><${Icon} name="warning" /><span><strong>${offline.length > NAMED ? plural(offline.length, 'partition') : offline.map(id).join(', ')}</strong> ${offline.length > 1 ? 'are' : 'is'} offline.
      Replication cannot start until a broker that has the records returns.</span></p>`}`;
}

function Spread({ plan, own, brokers }) {
  const moves = moving(plan);
  const left = plan.left.length > 0 && html`<p>${brokerNames(plan.left)} ${plan.left.length > 1 ? 'are excluded because their disks are' : 'is excluded because its disk is'} nearly full.</p>`;
  const staying = html`<${Staying} partitions=${plan.partitions.filter(({ from, to }) => same(from, to))} />`;
  const stuck = plan.partitions.some((each) => each.skip_reason && same(each.from, each.to));
  if (!moves.length) return html`<p><strong>No partitions will move.</strong> ${own ? 'The replicas are already on these brokers.' : stuck ? '' : brokers > 1 ? 'These partitions are already balanced.' : 'The cluster has only one broker.'}</p>${left}${staying}`;
  const fewer = moves.filter(({ from, to }) => to.length < from.length);
  return html`
    <p><strong>${plural(moves.length, 'partition')} of ${count(plan.partitions.length)}</strong> will change. ${own ? 'The data is replicated first' : moves.some(({ size_bytes: size }) => size === null) ? 'An unknown amount of data is replicated first' : plan.copied_bytes > 0 ? `${bytes(plan.copied_bytes)} of data is replicated first` : 'No data has to be replicated'}.
      The old replicas are removed once the new ones are in sync. Clients switch over automatically.</p>
    ${left}
    ${fewer.length > 0 && html`<p class="loss"><${Icon} name="warning" /><span><strong>${plural(fewer.length, 'partition')}</strong> will permanently have a lower replication factor.</span></p>`}
    <${Warnings} warnings=${plan.warnings} />
    ${plan.tight.map(({ broker, size, free }) => html`<p class="loss" key=${broker}><${Icon} name="warning" /><span>${bytes(size)} will be replicated to broker ${broker}, whose disk has <strong>${bytes(free)}</strong> free.
      The disk will fill up, and its partitions will reject writes.</span></p>`)}
    <${Obstacles} moves=${moves} />
    ${!own && staying}
    ${!own && html`<${Table} label="Brokers" columns=${BROKER_COLUMNS} rows=${plan.brokers} rowKey=${({ id: broker }) => broker} />`}
    <${Table} label="Partitions" columns=${MOVE_COLUMNS} rows=${moves.slice(0, SHOWN)} rowKey=${id} />
    ${moves.length > SHOWN && html`<small>and ${plural(moves.length - SHOWN, 'more partition')}</small>`}`;
}
