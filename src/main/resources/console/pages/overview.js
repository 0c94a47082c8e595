import { useEffect } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get } from '../lib/api.js';
import { findings, isAllClear, useAlerts } from '../lib/alerts.js';
import { isHealthAlert } from '../lib/health.js';
import { useLoad } from '../lib/load.js';
import { useCluster, useRefusal } from '../lib/live.js';
import { Link, navigate } from '../lib/router.js';
import { brokerNames, bytesPerSecond, count, millis, orUnknown, perSecond, plural } from '../lib/format.js';
import { Findings } from '../components/Findings.js';
import { Icon } from '../components/Icon.js';
import { Page } from '../components/Page.js';
import { Table } from '../components/Table.js';
import { Figure, PageHead, Panel } from '../components/parts.js';
import { ClusterUnseen, Loaded } from '../components/states.js';
import { REPORTED, ReportAge } from '../components/ReportAge.js';
import { BrokerDisks, BrokerState } from './brokers.js';
import { brokerHref } from './links.js';
import { Traffic, useTraffic } from './overview-traffic.js';
import { BusiestTopics, UnhealthyGroups, useUnhealthyGroups } from './overview-workload.js';

/** Current problems, groups and topics, brokers and traffic, in that order. */
export default function OverviewPage() {
  const cluster = useCluster();
  const refusal = useRefusal();
  useEffect(() => {
    // This is the landing page. Users who cannot describe the cluster are redirected to the topics.
    if (refusal) navigate('/console/topics', { replace: true });
  }, [refusal]);
  const disks = useLoad((signal) => get('/admin/disks', REPORTED, signal), [], { everyMs: 15_000 });
  const alerts = useAlerts();
  const groups = useUnhealthyGroups();
  if (refusal) return html`<${Page} />`;
  if (!cluster) return html`<${Page}><${PageHead} title="Overview" /><${ClusterUnseen} what="Loading cluster status" /><//>`;
  const { brokers, counts } = cluster;
  return html`<${Page}>
    <${PageHead} title="Overview" about=${`${plural(brokers.length, 'broker')}, ${plural(counts.topics, 'topic')}, ${plural(counts.partitions, 'partition')}`} />
    <${Loaded} from=${alerts} what="Loading alerts">${() => html`<${Standing} alerts=${alerts} cluster=${cluster} groups=${groups} />`}<//>
    <div class="columns"><${UnhealthyGroups} groups=${groups} /><${BusiestTopics} /></div>
    <${Panel} title="Brokers" actions=${html`<${ReportAge} of=${disks.value?.disks} />`}><${Table} bare label="Brokers" columns=${brokerColumns(disks.value)} rows=${brokers} rowKey=${({ id }) => id} /><//>
    <${Now} cluster=${cluster} />
  <//>`;
}

/** The list of current problems, or one green line if there are none. Unhealthy groups have their own panel. */
function Standing({ alerts, cluster, groups }) {
  const found = alerts.value;
  const unhealthy = groups.value?.total > 0;
  const wrong = findings(found).filter((alert) => !unhealthy || !isHealthAlert(alert));
  const groupsAreWell = !groups.error && groups.value?.total === 0 && groups.value.unresponsive_brokers.length === 0;
  const healthy = isAllClear(alerts) && groupsAreWell && cluster.brokers.every(({ state }) => state === 'ACTIVE');
  const muted = found.alerts.filter((alert) => alert.muted).length;
  return html`<section class="standing-now" aria-label="Current problems">
    ${wrong.length > 0
      ? html`<${Findings} label="Current problems" alerts=${wrong} />`
      : healthy && html`<p class="all-well"><${Icon} name="check" /><span><strong>The cluster is healthy.</strong> ${cluster.brokers.length === 1 ? 'The broker is online' : `All ${count(cluster.brokers.length)} brokers are online`}, and no partition, disk or group needs attention.</span></p>`}
    ${!healthy && !unhealthy && wrong.length === 0 && !groups.loading && html`<p class="quiet">The health of the cluster is unknown, because not every broker and group has reported its state.</p>`}
    ${wrong.some(({ pending }) => pending) && html`<p class="quiet">Problems shown in gray have just started. If a broker restart caused them, they clear automatically.</p>`}
    ${found.notices.length > 0 && html`<${Findings} label="Notices" alerts=${found.notices} />`}
    ${muted > 0 && html`<p class="quiet"><${Link} href="/console/alerts">${plural(muted, 'alert is', 'alerts are')} muted<//></p>`}
  </section>`;
}

const brokerColumns = (disks) => [
  { key: 'id', title: 'Broker', width: '70px', cell: ({ id }) => html`<${Link} href=${brokerHref(id)} aria-label="Broker ${id}">${id}<//>` },
  { key: 'state', title: 'State', width: '210px', cell: (broker) => html`<${BrokerState} broker=${broker} silent=${disks?.unresponsive_brokers.includes(broker.id)} />` },
  { key: 'disk', title: 'Disks', cell: ({ id }) => html`<${BrokerDisks} disks=${disks?.disks.filter(({ broker }) => broker === id)} unknown=${disks?.unresponsive_brokers.includes(id)} />` },
  { key: 'leads', title: 'Leaders', spare: true, number: true, width: '90px', cell: ({ leader_count: leaders }) => orUnknown(count, leaders) },
  { key: 'replicas', title: 'Replicas', spare: true, number: true, width: '100px', cell: ({ replicas }) => count(replicas) },
];

/** The latest traffic metrics and their history. */
function Now({ cluster }) {
  const traffic = useTraffic(cluster.brokers.map(({ id }) => id), cluster.brokers.filter(({ state }) => state !== 'ACTIVE').map(({ id }) => id));
  const silent = [...new Set([...traffic.silent, ...cluster.brokers.filter(({ id, state }) => state === 'UNREACHABLE' && (traffic.chosen ?? id) === id).map(({ id }) => id)])];
  // A sum without some brokers is not the cluster's traffic, and the last value of a broker that is down is not current.
  const last = (name) => (silent.length ? null : traffic.series[name].at(-1));
  const without = silent.length > 0 && `${brokerNames(silent)} did not respond`;
  const whose = traffic.chosen === undefined ? '' : `, ${traffic.of}`;
  return html`
    <dl class="figures">
      <${Figure} name="In${whose}" note=${without || perSecond(last('records_in')).replace('/s', ' records/s')}>${orUnknown(bytesPerSecond, last('bytes_in'))}<//>
      <${Figure} name="Out${whose}" note="to consumers">${orUnknown(bytesPerSecond, last('bytes_out'))}<//>
      <${Figure} name="Produce p99" note="flush ${millis(last('flush_p99_ms') || null)}">${without ? 'unknown' : millis(last('produce_p99_ms') || null)}<//>
      <${Figure} name="Fetch p99" note="includes wait time">${without ? 'unknown' : millis(last('fetch_p99_ms') || null)}<//>
    </dl>
    <${Traffic} traffic=${traffic} />`;
}
