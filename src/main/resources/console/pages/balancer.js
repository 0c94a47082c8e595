// The balancer's panel on the Brokers page: its state, its moves in flight, its plan and its history.
import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, patch } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { ago, bytes, bytesPerSecond, count, exactTime, orUnknown, plural } from '../lib/format.js';
import { PlanDialog } from '../components/PlanDialog.js';
import { Table } from '../components/Table.js';
import { Badge, ChangeButton, Choice, Panel } from '../components/parts.js';
import { Problem } from '../components/states.js';
import { partitionLink } from './links.js';

const TONES = { idle: 'good', moving: 'accent', paused: 'warn', blocked: 'bad', unknown: 'warn', completed: 'good', canceled: 'warn' };

const PARTITION = { key: 'partition', title: 'Partition', width: '190px', cell: (move) => partitionLink(move) };
const MOVE = [
  { key: 'kind', title: 'Move', width: '80px', cell: ({ kind }) => kind },
  { key: 'replicas', title: 'Replicas', width: '150px', cell: ({ from, to }) => `${from.join(', ')} → ${to.join(', ')}` },
  { key: 'size', title: 'Size', number: true, width: '90px', spare: true, cell: (move) => (move.kind === 'leader' ? '–' : bytes(move.size_bytes)) },
];
const REASON = { key: 'reason', title: 'Reason', cell: ({ explanation, message }) => [explanation, message].filter(Boolean).join(' ') };
const COLUMNS = {
  in_flight: [PARTITION, ...MOVE, { key: 'lag', title: 'Lag', number: true, width: '100px', cell: ({ lag }) => orUnknown(count, lag) }, REASON],
  plan: [PARTITION, ...MOVE, REASON],
  history: [PARTITION, ...MOVE,
    { key: 'result', title: 'Result', width: '120px', cell: ({ result }) => html`<${Badge} tone=${TONES[result]}>${result}<//>` },
    { key: 'ended', title: 'Ended', width: '120px', spare: true, cell: ({ ended_ms: ms }) => html`<span title=${exactTime(ms)}>${ago(ms)}</span>` },
    REASON],
};

const MODES = {
  off: ['Off', 'No new moves will start, and the replicas of a dead broker will not be replaced. Moves in flight will finish.'],
  must: ['Required moves', 'Replicas will move off dead brokers, full disks and cordoned log directories, and out of racks that hold two replicas of a partition.'],
  on: ['On', 'Replicas will move off dead brokers and full disks. Leaders and replicas will also move to even out traffic, disk usage and counts.'],
};

/** Sets the `balance` config of the cluster, after a confirmation. */
function ModeSwitch({ status, onDone }) {
  const [mode, setMode] = useState('');
  const planned = mode === 'on' && status.plan.preview && `The preview has ${plural(status.plan.total, 'move')}.`;
  return html`<div class="choice" role="group" aria-label="Balancer mode">
      ${Object.entries(MODES).map(([each, [label]]) => html`<${ChangeButton} key=${each} needs=${{ cluster: 'ALTER_CONFIGS' }} aria-pressed=${String(each === status.mode)}
        onClick=${() => each !== status.mode && setMode(each)}>${label}<//>`)}
    </div>
    ${mode && html`<${PlanDialog} title="Set balance=${mode}" action="Apply" done="The cluster config is now balance=${mode}." onDone=${onDone} onClose=${() => setMode('')}
      run=${(dryRun) => patch('/admin/cluster/configs', { configs: { balance: mode } }, { dry_run: dryRun })} plan=${() => html`<p>${MODES[mode][1]} ${planned}</p>`} />`}`;
}

/** Renders nothing in a build without the balancer. */
export function BalancerPanel() {
  const { value: status, error, reload } = useLoad((signal) => get('/admin/balance', {}, signal), [], { everyMs: 5_000 });
  if (error?.status === 404 || (!status && !error)) return null;
  return html`<${Panel} title="Balancer" actions=${status && html`<${Badge} tone=${TONES[status.state]}>${status.state}<//>`}>
    <${Problem} error=${error} />
    ${status && html`<${Status} status=${status} reload=${reload} />`}
  <//>`;
}

function Status({ status, reload }) {
  const [chosen, choose] = useState(null);
  if (status.state === 'standalone') return html`<p class="inside">${status.message}</p>`;
  const names = { in_flight: 'In flight', plan: status.plan.preview ? 'Preview' : 'Deferred', history: 'History' };
  const shown = chosen ?? Object.keys(names).find((name) => status[name].total > 0) ?? 'history';
  const { total, moves } = status[shown];
  return html`<div class="inside balancer">
      <div class="bar"><${ModeSwitch} status=${status} onDone=${reload} /></div>
      <p>${status.message} <span class="quiet">balance=${status.mode}, at most ${bytesPerSecond(status.bytes_per_second)} per broker.</span></p>
      ${status.underloaded.map(({ broker, message }) => html`<p key=${broker}><${Badge} tone="warn">underloaded<//> ${message}</p>`)}
      ${status.waits.map(({ cause, broker, explanation, example }) => html`<p key=${`${cause} ${broker}`} class="quiet">${explanation}${example && ` Example: ${example}`}</p>`)}
      <div class="bar">
        <${Choice} label="Moves" value=${shown} onChange=${choose} options=${Object.entries(names).map(([name, label]) => [name, `${label} (${count(status[name].total)})`])} />
        ${shown === 'plan' && status.plan.preview && html`<span class="quiet">The first moves that balance=on would make.</span>`}
        ${moves.length < total && html`<span class="quiet">The first ${count(moves.length)} are shown.</span>`}
      </div>
    </div>
    ${moves.length > 0 && html`<${Table} bare airy label="Moves" columns=${COLUMNS[shown]} rows=${moves} rowKey=${(move) => `${move.topic} ${move.partition} ${move.started_ms}`} />`}`;
}
