import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { bytes, count, plural } from '../lib/format.js';
import { Table } from '../components/Table.js';
import { ChangeButton, Panel } from '../components/parts.js';
import { Loaded } from '../components/states.js';
import { InstancesDialog } from './broker-changes.js';

/** An instance's partition count relative to the largest. It is not a capacity, so it has no warning colors. */
const Share = ({ share }) => html`<span class="meter" aria-hidden="true"><i style=${{ width: `${Math.round(share * 100)}%` }} /></span>`;

/** The verticle instances that own a broker's partitions, one thread each, and how evenly they share them. */
export function Instances({ id }) {
  const [changing, setChanging] = useState(false);
  const load = useLoad((signal) => get(path`/admin/brokers/${id}/instances`, {}, signal), [id], { everyMs: 3_000 });
  return html`<${Loaded} from=${load} what="Loading partition threads">${(answer) => {
    const most = Math.max(1, ...answer.instances.map(({ partitions }) => partitions));
    const columns = [
      { key: 'instance', title: 'Thread', number: true, width: '100px', cell: ({ instance }) => instance },
      { key: 'partitions', title: 'Partitions', number: true, width: '120px', cell: ({ partitions }) => count(partitions) },
      { key: 'share', title: 'Distribution', cell: ({ partitions }) => html`<${Share} share=${partitions / most} />` },
    ];
    const waiting = answer.queued_commands ? `${plural(answer.queued_commands, 'append')} (${bytes(answer.queued_bytes)}) queued` : 'No appends are queued';
    return html`
      <${Panel} title=${plural(answer.count, 'partition thread')}
        actions=${html`<${ChangeButton} needs=${{ cluster: 'ALTER' }} onClick=${() => setChanging(true)}>Change count<//>`}>
        <${Table} bare label="Partition threads" columns=${columns} rows=${answer.instances} rowKey=${({ instance }) => instance} /><//>
      <p class="note">${waiting}. Each partition is owned by one thread. Partitions move between threads without interrupting clients.</p>
      ${changing && html`<${InstancesDialog} id=${id} now=${answer.count} onClose=${() => setChanging(false)} onDone=${load.reload} />`}`;
  }}<//>`;
}
