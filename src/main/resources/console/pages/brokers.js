import { html } from '../lib/html.js';
import { get } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { useCluster } from '../lib/live.js';
import { bytes, count, orUnknown, plural } from '../lib/format.js';
import { Page } from '../components/Page.js';
import { Table } from '../components/Table.js';
import { Badge, Meter, PageHead } from '../components/parts.js';
import { ClusterUnseen, Problem } from '../components/states.js';
import { BalancerPanel } from './balancer.js';
import { REPORTED, ReportAge } from '../components/ReportAge.js';
import { brokerLink } from './links.js';

const WORTH_SAYING_HOURS = 24 * 14;

/** The advertised addresses of a broker. A standalone broker may have no fixed host and advertise the address that each client connected to. */
export const addresses = ({ endpoints }) => endpoints.map(({ host, port }) => (host ? `${host}:${port}` : `port ${port}`)).join(', ') || '–';

const STATES = { ACTIVE: 'running', FENCED: 'down', UNREACHABLE: 'unreachable', STARTING: 'starting', STOPPING: 'stopping' };
const PRODUCERS = { slowed: 'throttled', refused: 'rejected' };

/** The state of a broker, as badges. */
export function BrokerState({ broker, silent }) {
  return html`<span class="bar">
    <${Badge} tone=${broker.state === 'ACTIVE' && !silent ? 'good' : 'bad'}>${silent && broker.state === 'ACTIVE' ? 'unresponsive' : STATES[broker.state] ?? broker.state.toLowerCase()}<//>
    ${broker.demotion && html`<${Badge} tone="warn" title=${broker.demotion}>demoted<//>`}
    ${broker.draining && (broker.replicas > 0
      ? html`<${Badge} tone="warn" title="Its replicas are being reassigned to other brokers">draining<//>`
      : html`<${Badge} tone="accent" title="It has no replicas left, and gets no new ones">drained<//>`)}
    ${broker.cordoned && html`<${Badge} tone="warn" title="All its log directories are cordoned, so it gets no new replicas">cordoned<//>`}
    ${broker.controller && html`<${Badge} tone="accent" title="Elects leaders and assigns replicas">controller<//>`}
  </span>`;
}

/** All brokers with their state, leader and replica counts, and disk usage. */
export default function BrokersPage() {
  const cluster = useCluster();
  const disks = useLoad((signal) => get('/admin/disks', REPORTED, signal), [], { everyMs: 10_000 });
  if (!cluster) return html`<${Page}><${PageHead} title="Brokers" /><${ClusterUnseen} /><//>`;
  const { brokers } = cluster;
  const silent = (id) => disks.value?.unresponsive_brokers.includes(id);
  const columns = [
    { key: 'id', title: 'Broker', width: '110px', cell: ({ id }) => brokerLink(id) },
    { key: 'state', title: 'State', width: '230px', cell: (broker) => html`<${BrokerState} broker=${broker} silent=${silent(broker.id)} />` },
    { key: 'address', title: 'Address', cell: addresses },
    { key: 'rack', title: 'Rack', width: '110px', cell: ({ rack }) => rack ?? html`<span class="quiet">–</span>` },
    { key: 'leads', title: 'Leaders', number: true, width: '90px', cell: ({ leader_count: leaders }) => orUnknown(count, leaders) },
    { key: 'replicas', title: 'Replicas', number: true, width: '100px', cell: ({ replicas }) => count(replicas) },
    { key: 'disk', title: 'Disk', width: '200px', cell: ({ id }) => html`<${BrokerDisks} disks=${disks.value?.disks.filter(({ broker }) => broker === id)} unknown=${silent(id)} />` },
  ];
  return html`<${Page}>
    <${PageHead} title="Brokers" about=${plural(brokers.length, 'broker')}><${ReportAge} of=${disks.value?.disks} /><//>
    <${Problem} error=${disks.error} />
    <${Table} label="Brokers" columns=${columns} rows=${brokers} rowKey=${({ id }) => id} />
    <${BalancerPanel} />
  <//>`;
}

const hoursText = (hours) => (hours < 1 ? 'less than an hour' : hours < 72 ? plural(Math.round(hours), 'hour') : plural(Math.round(hours / 24), 'day'));

/** The disk usage of a broker, and the estimated time until each disk is full. */
export function BrokerDisks({ disks, unknown }) {
  if (!disks?.length) return html`<span class="quiet">${unknown ? 'unknown' : '–'}</span>`;
  return disks.map((disk) => html`<span class="disk" key=${disk.path} title=${`${disk.path}: ${bytes(disk.usable_bytes)} free of ${bytes(disk.total_bytes)}`}>
    ${disk.offline_reason
      ? html`<${Badge} tone="bad" title=${disk.offline_reason}>offline<//>`
      : html`<${Meter} share=${1 - disk.usable_bytes / disk.total_bytes} label="Disk ${disk.path}" /><small>${disk.usable_bytes ? `${bytes(disk.usable_bytes)} free` : 'full'}${
        disk.usable_bytes && disk.producers !== 'refused' && disk.hours_left !== null && disk.hours_left < WORTH_SAYING_HOURS ? `, full in ${hoursText(disk.hours_left)}` : ''}${disk.producers === 'served' ? '' : `, producers are ${PRODUCERS[disk.producers] ?? disk.producers}`}</small>`}</span>`);
}
