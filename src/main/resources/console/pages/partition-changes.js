// Dialogs that change partitions. Each shows the broker's plan first.
import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { useCluster } from '../lib/live.js';
import { post } from '../lib/api.js';
import { plural } from '../lib/format.js';
import { Field } from '../components/Field.js';
import { PlanDialog, planned } from '../components/PlanDialog.js';
import { Table } from '../components/Table.js';
import { Nodes } from '../components/parts.js';

const named = ({ topic, partition }) => ({ topic, partition });
const id = ({ topic, partition }) => `${topic}-${partition}`;

const brokersOf = (ids) => `broker${ids.length > 1 ? 's' : ''} ${ids.join(', ')}`;

/** The planned state of each partition, next to its current state. */
function Plan({ partitions, before, children }) {
  const now = new Map(before.map((each) => [id(each), each]));
  const columns = [
    { key: 'partition', title: 'Partition', cell: (row) => id(row) },
    { key: 'now', title: 'Current', cell: (row) => html`<${Nodes} partition=${now.get(id(row))} />` },
    { key: 'then', title: 'Planned', cell: (row) => (row.message ? html`<span class="quiet">${row.message}</span>` : html`<${Nodes} partition=${row} />`) },
  ];
  return html`<p>${children}</p><${Table} label="Plan" columns=${columns} rows=${partitions} rowKey=${id} />`;
}

/** The number of partitions that a plan or result changes. The others have an error message. */
const changed = (plan) => plan.partitions.filter(({ message }) => !message).length;

/** Turns a result that changed nothing into an error with the broker's reason, so that it is not reported as a success. */
export function carriedOut(result, instead) {
  if (!changed(result)) throw new Error(instead ?? result.partitions[0]?.message ?? 'Nothing was changed.');
  return result;
}

export function ElectDialog({ partitions, onDone, onClose }) {
  return html`<${PlanDialog} title="Elect preferred leaders" action="Elect" worth=${changed} onDone=${onDone} onClose=${onClose}
    run=${async (dryRun, shown) => {
      const result = await post('/admin/elections', { kind: 'preferred', partitions: partitions.map(named) }, planned(dryRun, shown));
      return dryRun ? result : carriedOut(result);
    }}
    done=${(result) => `Elected a new leader for ${plural(changed(result), 'partition')}.`}
    plan=${(plan) => html`<${Plan} partitions=${plan.partitions} before=${partitions}>${plural(changed(plan), 'partition')} of ${plan.partitions.length}
      ${' '}will be led by the preferred replica. ${partitions.some(({ leader }) => leader < 0) ? 'Offline partitions stay offline until a broker that has their records returns.' : 'Clients switch to the new leaders automatically.'}<//>`} />`;
}

/** For a partition with no in-sync replica available. An out-of-sync replica becomes leader, and the records that it lacks are lost. */
export function UncleanElectDialog({ partition, onDone, onClose }) {
  return html`<${PlanDialog} title="Unclean leader election" action="Elect and accept data loss" confirm=${id(partition)} worth=${changed}
    onDone=${onDone} onClose=${onClose}
    run=${async (dryRun, shown) => {
      const result = await post('/admin/elections', { kind: 'unclean', partitions: [named(partition)] }, planned(dryRun, shown));
      return dryRun ? result : carriedOut(result);
    }}
    done="${id(partition)} has a leader again."
    plan=${(plan) => html`<${Plan} partitions=${plan.partitions} before=${[partition]}>No in-sync replica is available.
      An out-of-sync replica will become the leader, and acknowledged records that it does not have will be permanently lost. If an in-sync replica can be recovered, wait for it.<//>`} />`;
}

/**
 * For a partition whose replicas are all permanently lost. Recreates it without its records by reassigning it to another broker and
 * running an unclean election there.
 */
export function RecreateDialog({ partition, onDone, onClose }) {
  const ready = useCluster((cluster) => cluster.brokers.filter(({ state, draining, cordoned }) => state === 'ACTIVE' && !draining && !cordoned).map(({ id: broker }) => broker)) ?? [];
  const [broker, setBroker] = useState(String(ready[0] ?? ''));
  return html`<${PlanDialog} title="Recreate ${id(partition)}" action="Recreate and accept data loss" confirm=${id(partition)} ready=${broker !== ''} inputs=${[broker]} onDone=${onDone} onClose=${onClose}
    worth=${changed}
    run=${async (dryRun, shown) => {
      const moved = await post('/admin/reassignments', { partitions: [{ ...named(partition), replicas: [Number(broker)] }] }, planned(dryRun, shown));
      return dryRun ? moved : carriedOut(moved) && carriedOut(await post('/admin/elections', { kind: 'unclean', partitions: [named(partition)] }, planned(false, shown)));
    }}
    done="${id(partition)} was recreated and is online again."
    plan=${(plan) => html`<p><strong>${partition.remote?.segments
      ? `The records of ${id(partition)} from offset ${partition.remote.end_offset} onward will be permanently lost. Older records remain in remote storage.`
      : `All records of ${id(partition)} will be permanently lost.`}</strong> The only replicas are on ${brokersOf(partition.replicas)}. If you can restart a broker that has the records, do that instead to avoid data loss.
      The recreated partition has one replica. To add more, reassign it.</p>
      ${plan.partitions.filter(({ message }) => message).map(({ message }) => html`<p key=${message}>${message}</p>`)}`}>
    <${Field} label="Target broker" kind="select" name="broker" options=${ready.map((each) => [String(each), `Broker ${each}`])} value=${broker} onInput=${setBroker} />
  <//>`;
}

export function CancelMoveDialog({ partition, onDone, onClose }) {
  return html`<${PlanDialog} title="Cancel the reassignment of ${id(partition)}" action="Cancel reassignment" worth=${changed} onDone=${onDone} onClose=${onClose}
    run=${async (dryRun, shown) => {
      const result = await post('/admin/reassignments', { partitions: [named(partition)] }, planned(dryRun, shown));
      return dryRun ? result : carriedOut(result, `The reassignment had already completed, so there was nothing to cancel. ${id(partition)} is on its target replicas.`);
    }}
    done=${({ partitions: [now] }) => `Canceled the reassignment. The replicas of ${id(partition)} remain on ${brokersOf(now.replicas)}.`}
    plan=${(plan) => html`<${Plan} partitions=${plan.partitions} before=${[partition]}>The replicas that are being added will be removed. The original replicas will be kept.<//>`} />`;
}
