// Dialogs that change a broker. Each shows a plan first.
import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { path, post, put, remove } from '../lib/api.js';
import { count, plural } from '../lib/format.js';
import { Field } from '../components/Field.js';
import { PlanDialog } from '../components/PlanDialog.js';
import { Table } from '../components/Table.js';
import { Badge } from '../components/parts.js';

const MOST_INSTANCES = 256;

export function InstancesDialog({ id, now, onDone, onClose }) {
  const [text, setText] = useState(String(now + 1));
  const wanted = Number(text);
  const ready = Number.isInteger(wanted) && wanted >= 1 && wanted <= MOST_INSTANCES;
  return html`<${PlanDialog} title="Partition threads of broker ${id}" action="Save" inputs=${[wanted]} ready=${ready}
      run=${(dryRun) => put(path`/admin/brokers/${id}/instances`, { count: wanted }, { dry_run: dryRun })}
      done="Broker ${id} now distributes its partitions across ${plural(wanted, 'thread')}." onDone=${onDone} onClose=${onClose}
      plan=${(plan) => html`<p>${plan.count === plan.before
        ? 'The broker already has this number of threads.'
        : `${plural(plan.moving_partitions, 'partition')} will move between threads. Clients are not interrupted, and queued requests keep their order.`}</p>`}>
    <${Field} label="Threads" kind="number" name="instances" min="1" max=${MOST_INSTANCES} value=${text} onInput=${setText} autofocus
      hint="Currently ${count(now)}. Use one thread per CPU core that is available for appends." />
  <//>`;
}

const MOVE_COLUMNS = [
  { key: 'partition', title: 'Partition', cell: ({ topic, partition }) => `${topic}-${partition}` },
  { key: 'from', title: 'Current replicas', width: '140px', cell: ({ from }) => from.join(', ') },
  { key: 'to', title: 'Target replicas', width: '140px', cell: ({ to }) => html`<strong>${to.join(', ')}</strong>` },
];

export function DrainDialog({ id, away, onDone, onClose }) {
  return html`<${PlanDialog} title="Drain broker ${id}" action="Drain broker" danger worth=${({ moving_partitions: moving, stuck_partitions: stuck }) => moving > 0 || (!away && stuck === 0)}
      run=${(dryRun) => post(path`/admin/brokers/${id}/drain`, undefined, { dry_run: dryRun })}
      done="Broker ${id} is draining." onDone=${onDone} onClose=${onClose}
      plan=${(plan) => html`<${DrainPlan} id=${id} away=${away} plan=${plan} />`}>
    <p class="note">Other brokers take over as leaders, and the replicas on this broker are reassigned to them in batches. It receives no new replicas. You can decommission it when it has none left.</p>
  <//>`;
}

function DrainPlan({ id, away, plan }) {
  const { moves, moving_partitions: moving, stuck_partitions: stuck } = plan;
  return html`
    <h3>${moving || stuck || !away ? `${plural(moving, 'partition')} will move` : 'The broker has no replicas to move'}</h3>
    ${!moving && !stuck && away && html`<p>To remove it from the cluster permanently, run <code>millrace broker remove ${id}</code></p>`}
    ${!moving && stuck > 0 && html`<p>No replicas can be moved at the moment. Add a broker, or start one that is down, to receive them.</p>`}
    ${stuck > 0 && html`<p><${Badge} tone="warn">${plural(stuck, 'partition')} cannot move<//> These partitions already have a replica on every other broker, are being reassigned, or have no leader. The drain does not finish until they can move.</p>`}
    ${moves.length > 0 && html`<${Table} label="Reassignments from broker ${id}" columns=${MOVE_COLUMNS} rows=${moves} rowKey=${({ topic, partition }) => `${topic}-${partition}`} />`}
    ${moving > moves.length && html`<small>and ${plural(moving - moves.length, 'more partition')}</small>`}`;
}

export function StayDialog({ id, onDone, onClose }) {
  return html`<${PlanDialog} title="Stop draining broker ${id}" action="Stop draining"
      run=${(dryRun) => remove(path`/admin/brokers/${id}/drain`, { dry_run: dryRun })}
      done="Broker ${id} is no longer draining and can receive new partitions." onDone=${onDone} onClose=${onClose}
      plan=${() => html`<p>Completed reassignments are not reverted. The broker keeps its remaining replicas and can receive new partitions again.</p>`} />`;
}
