import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, patch, path } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { useCluster } from '../lib/live.js';
import { partOf, useQuery } from '../lib/router.js';
import { count, orUnknown } from '../lib/format.js';
import { Page } from '../components/Page.js';
import { Settings } from '../components/Settings.js';
import { ChangeButton, Figure, PageHead, Tabs } from '../components/parts.js';
import { ClusterUnseen, Empty, Loaded } from '../components/states.js';
import { BrokerState, addresses } from './brokers.js';
import { DrainDialog, StayDialog } from './broker-changes.js';
import { Instances } from './broker-instances.js';
import { LogDirs } from './broker-log-dirs.js';
import { brokerHref, brokerLink } from './links.js';
import { BrokerTraffic } from './overview-traffic.js';
import { Demoted, Trouble, Unready } from './broker-trouble.js';

/** One broker: its load, partition threads, log directories and configuration, and the drain action. */
export default function BrokerPage({ params: { broker: id } }) {
  const [{ tab: asked }] = useQuery();
  const tab = partOf(asked, ['load', 'instances', 'log-dirs', 'settings']);
  const [dialog, setDialog] = useState('');
  const close = () => setDialog('');
  const cluster = useCluster();
  if (!cluster) return html`<${Page}><${PageHead} title="Broker ${id}" /><${ClusterUnseen} /><//>`;
  const broker = cluster.brokers.find((each) => String(each.id) === id);
  if (!broker) return html`<${Page}><${PageHead} title="Broker ${id}" /><${Empty} title="Broker “${id}” not found">It may have been removed from the cluster. Current brokers:${' '}
    ${cluster.brokers.map((each, index) => html`${index > 0 && ', '}${brokerLink(each.id)}`)}.<//><//>`;
  const alone = cluster.brokers.length === 1 ? 'The cluster has no other broker to move the partitions to.' : '';
  const away = ['FENCED', 'UNREACHABLE'].includes(broker.state); // The broker cannot respond, so its tabs are hidden.
  return html`<${Page} fills=${!away && tab === 'settings'}>
    <${PageHead} title="Broker ${id}" about=${html`<${BrokerState} broker=${broker} />`}>
      ${broker.draining
        ? html`<${ChangeButton} needs=${{ cluster: 'ALTER' }} onClick=${() => setDialog('stay')}>Stop draining<//>`
        : html`<${ChangeButton} needs=${{ cluster: 'ALTER' }} class="danger" onClick=${() => setDialog('drain')} reason=${alone}>Drain<//>`}
    <//>
    ${broker.draining && broker.replicas === 0 && html`<p class="note">The drain has finished, and the broker has no replicas. To remove it from the cluster, stop it and run <code>millrace broker remove ${id}</code>.</p>`}
    ${broker.demotion && html`<${Demoted} broker=${broker} />`}
    ${away ? html`<${Trouble} broker=${broker} />` : html`<${Unready} broker=${broker} />`}
    <dl class="figures">
      <${Figure} name="Leaders" note="partitions it leads">${orUnknown(count, broker.leader_count)}<//>
      <${Figure} name="Replicas" note="partitions it hosts">${count(broker.replicas)}<//>
      <${Figure} name="Address" note="for Kafka clients">${addresses(broker)}<//>
      <${Figure} name="Rack" note="for replica placement">${broker.rack ?? '–'}<//>
    </dl>
    ${!away && html`
      <${Tabs} current=${tab} href=${(each) => brokerHref(id) + (each === 'load' ? '' : `?tab=${each}`)}
        tabs=${[['load', 'Load'], ['instances', 'Partition threads'], ['log-dirs', 'Log directories'], ['settings', 'Configuration']]} />
      ${tab === 'load' && html`<${BrokerTraffic} broker=${broker.id} />`}
      ${tab === 'instances' && html`<${Instances} id=${id} />`}
      ${tab === 'log-dirs' && html`<${LogDirs} id=${id} />`}
      ${tab === 'settings' && html`<${BrokerSettings} id=${id} />`}`}
    ${dialog === 'drain' && html`<${DrainDialog} id=${id} away=${away} onClose=${close} />`}
    ${dialog === 'stay' && html`<${StayDialog} id=${id} onClose=${close} />`}
  <//>`;
}

function BrokerSettings({ id }) {
  const configs = useLoad((signal) => get(path`/admin/brokers/${id}/configs`, {}, signal), [id]);
  return html`<${Loaded} from=${configs} what="Loading configuration">${({ configs: all }) => html`<${Settings} configs=${all} of="broker ${id}" own="DYNAMIC_BROKER" needs=${{ cluster: 'ALTER_CONFIGS' }} onDone=${configs.reload}
    save=${(changes, query) => patch(path`/admin/brokers/${id}/configs`, { configs: changes }, query)} />`}<//>`;
}
