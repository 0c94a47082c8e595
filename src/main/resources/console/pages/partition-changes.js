// What can be done to partitions. Each shows the node's plan first.
import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { useCluster } from '../lib/live.js';
import { post } from '../lib/api.js';
import { plural } from '../lib/format.js';
import { Field } from '../components/Field.js';
import { PlanDialog } from '../components/PlanDialog.js';
import { Table } from '../components/Table.js';
import { Nodes } from '../components/parts.js';

const named = ({ topic, partition }) => ({ topic, partition });
const id = ({ topic, partition }) => `${topic}-${partition}`;

const brokersOf = (ids) => `broker${ids.length > 1 ? 's' : ''} ${ids.join(', ')}`;

/** What the node answered for each partition, beside what there is now. */
function Plan({ partitions, before, children }) {
  const now = new Map(before.map((each) => [id(each), each]));
  const columns = [
    { key: 'partition', title: 'Partition', cell: (row) => id(row) },
    { key: 'now', title: 'Now', cell: (row) => html`<${Nodes} partition=${now.get(id(row))} />` },
    { key: 'then', title: 'Then', cell: (row) => (row.message ? html`<span class="quiet">${row.message}</span>` : html`<${Nodes} partition=${row} />`) },
  ];
  return html`<p>${children}</p><${Table} label="Plan" columns=${columns} rows=${partitions} rowKey=${id} />`;
}

/** How many partitions a plan or its outcome changes; the others say why not. */
const changed = (plan) => plan.partitions.filter(({ message }) => !message).length;

/** An outcome that changes nothing is a failure, with the node's reason: nobody may read that it was done. */
export function carriedOut(result, instead) {
  if (!changed(result)) throw new Error(instead ?? result.partitions[0]?.message ?? 'Nothing was changed.');
  return result;
}

export function ElectDialog({ partitions, onDone, onClose }) {
  return html`<${PlanDialog} title="Elect preferred leaders" action="Elect" worth=${changed} onDone=${onDone} onClose=${onClose}
    run=${async (dryRun) => {
      const result = await post('/admin/elections', { kind: 'preferred', partitions: partitions.map(named) }, { dry_run: dryRun });
      return dryRun ? result : carriedOut(result);
    }}
    done=${(result) => `${plural(changed(result), 'partition')} got a new leader.`}
    plan=${(plan) => html`<${Plan} partitions=${plan.partitions} before=${partitions}>${plural(changed(plan), 'partition')} of ${plan.partitions.length}
      ${' '}would be led by the first of the replicas. ${partitions.some(({ leader }) => leader < 0) ? 'Those that are offline stay so until a broker that has their records is back.' : 'Clients go on by themselves.'}<//>`} />`;
}

/** For a partition none of whose in-sync replicas is left: one of the others leads, and what only the lost ones had is gone. */
export function UncleanElectDialog({ partition, onDone, onClose }) {
  return html`<${PlanDialog} title="Elect a leader that was not in sync" action="Elect, and lose records" confirm=${id(partition)} worth=${changed}
    onDone=${onDone} onClose=${onClose}
    run=${async (dryRun) => {
      const result = await post('/admin/elections', { kind: 'unclean', partitions: [named(partition)] }, { dry_run: dryRun });
      return dryRun ? result : carriedOut(result);
    }}
    done="${id(partition)} has a leader again."
    plan=${(plan) => html`<${Plan} partitions=${plan.partitions} before=${[partition]}>No replica that was in sync is there.
      One of the others would lead: acknowledged records that it lacks are lost for good. If an in-sync replica can come back, wait for it.<//>`} />`;
}

/**
 * For a partition all of whose replicas are on brokers that are away for good: another broker gets it, and it begins anew without its records.
 * That is a move to that broker and an election there.
 */
export function BeginAnewDialog({ partition, onDone, onClose }) {
  const ready = useCluster((cluster) => cluster.brokers.filter(({ state, draining }) => state === 'ACTIVE' && !draining).map(({ id: broker }) => broker)) ?? [];
  const [broker, setBroker] = useState(String(ready[0] ?? ''));
  const from = partition.replicas.join(', ');
  return html`<${PlanDialog} title="Begin ${id(partition)} anew" action="Begin anew, without its records" confirm=${id(partition)} ready=${broker !== ''} inputs=${[broker]} onDone=${onDone} onClose=${onClose}
    worth=${changed}
    run=${async (dryRun) => {
      const moved = await post('/admin/reassignments', { partitions: [{ ...named(partition), replicas: [Number(broker)] }] }, { dry_run: dryRun });
      return dryRun ? moved : carriedOut(moved) && carriedOut(await post('/admin/elections', { kind: 'unclean', partitions: [named(partition)] }));
    }}
    done="${id(partition)} can be written and read again. It begins with what comes now."
    plan=${(plan) => html`<p><strong>${partition.remote?.segments
      ? `The records of ${id(partition)} from offset ${partition.remote.end_offset} on would be lost for good; older ones stay in the object store.`
      : `All records of ${id(partition)} would be lost for good.`}</strong> They are on broker ${from} alone. When that can be started again, start it, and nothing is lost.</p>
      ${plan.partitions.filter(({ message }) => message).map(({ message }) => html`<p key=${message}>${message}</p>`)}`}>
    <${Field} label="Where to put it" kind="select" name="broker" options=${ready.map((each) => [String(each), `Broker ${each}`])} value=${broker} onInput=${setBroker} />
  <//>`;
}

export function CancelMoveDialog({ partition, onDone, onClose }) {
  return html`<${PlanDialog} title="Take back the move of ${id(partition)}" action="Take it back" worth=${changed} onDone=${onDone} onClose=${onClose}
    run=${async (dryRun) => {
      const result = await post('/admin/reassignments', { partitions: [named(partition)] }, { dry_run: dryRun });
      return dryRun ? result : carriedOut(result, `The move had ended before, so there was nothing to take back. ${id(partition)} is where it was to go.`);
    }}
    done=${({ partitions: [now] }) => `The move is taken back: the copies of ${id(partition)} are on ${brokersOf(now.replicas)}, as before.`}
    plan=${(plan) => html`<${Plan} partitions=${plan.partitions} before=${[partition]}>The replicas that are being added would be dropped; those from before stay.<//>`} />`;
}
