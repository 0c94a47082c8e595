import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, patch, path } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { useLack, useNoCreation, useSeesCluster } from '../lib/rights.js';
import { Link, navigate, partOf, useQuery } from '../lib/router.js';
import { isEditable, isOrdinary, scheduleTarget } from '../lib/topics.js';
import { bytes, bytesPerSecond, count, duration, orUnknown, perSecond, plural, storedRecords } from '../lib/format.js';
import { Icon } from '../components/Icon.js';
import { Page } from '../components/Page.js';
import { Settings } from '../components/Settings.js';
import { Badge, ChangeButton, Figure, PageHead, Tabs } from '../components/parts.js';
import { Failed, Loaded, Loading, Problem } from '../components/states.js';
import { accessHref, topicHref, topicLink, topicTabHref } from './links.js';
import { Messages } from './messages.js';
import { SendDialog } from './message-send.js';
import { AddPartitionsDialog, DeleteTopicDialog, DescribeTopicDialog, EmptyTopicDialog, PROTECTION, ProtectionDialog } from './topic-changes.js';
import { CreateTopicDialog, likeTopic } from './topic-create.js';
import { TopicClients } from './topic-activity.js';
import { TopicAnalysis } from './topic-analysis.js';
import { TopicGroups } from './topic-groups.js';
import { TopicHolds } from './topic-holds.js';
import { TopicPartitions } from './topic-partitions.js';
import { TopicViews } from './topic-views.js';

const NO_BOUND = '-1';

/** One topic: its messages, metrics, partitions, groups, configuration and actions. */
export default function TopicPage({ params: { topic: name } }) {
  const [{ tab: asked }] = useQuery();
  const cannotRead = useLack({ topic: 'READ', of: name });
  const tab = partOf(asked ?? (cannotRead ? 'partitions' : 'messages'), ['partitions', 'messages', 'groups', 'clients', 'views', 'settings', 'analysis']);
  const [dialog, setDialog] = useState('');
  const [revision, setRevision] = useState(0);
  const noCreation = useNoCreation();
  const close = () => setDialog('');
  const topic = useLoad((signal) => get(path`/admin/topics/${name}`, {}, signal), [name], { everyMs: 5_000 });
  const figures = useLoad((signal) => get('/admin/topic-figures', { topics: name, count: true }, signal), [name], { everyMs: 5_000 });
  const configs = useLoad((signal) => get(path`/admin/topics/${name}/configs`, {}, signal), [name]);
  if (!topic.value) {
    return html`<${Page}><${PageHead} title=${name} />${topic.error ? html`<${Failed} error=${topic.error} retry=${topic.reload} about=${{ list: 'topics', name, href: topicHref }} />` : html`<${Loading} />`}<//>`;
  }
  const { partitions, internal } = topic.value;
  const protectedReason = internal ? 'This is an internal topic.' : '';
  const ordinary = isOrdinary(topic.value);
  const isProtected = topic.value.overrides[PROTECTION]?.trim().toLowerCase() === 'true';
  const deletionReason = protectedReason || (isProtected ? 'The topic has deletion protection.' : '');
  const changed = () => {
    [topic, figures, configs].forEach(({ reload }) => reload());
    setRevision(revision + 1); // Restarts the search, whose records may be gone.
  };
  const tabs = html`<${Tabs} current=${tab} href=${(each) => topicTabHref(name, each)} tabs=${[['messages', 'Messages'], ['partitions', 'Partitions', count(partitions.length)],
    ['groups', 'Groups'], ['clients', 'Clients'], ...(ordinary ? [['views', 'Views and schedules']] : []), ['settings', 'Configuration', overrides(configs.value)], ['analysis', 'Analysis']]} />`;
  return html`<${Page} fills=${!['groups', 'views', 'analysis'].includes(tab)}>
    <${PageHead} title=${name} about=${html`<${About} topic=${topic.value} configs=${configs.value?.configs} />`}>
      <${ChangeButton} needs=${{ topic: 'ALTER_CONFIGS', of: name }} onClick=${() => setDialog('about')} reason=${protectedReason}>Edit details<//>
      <${ChangeButton} onClick=${() => setDialog('clone')} reason=${protectedReason || noCreation} title="Create a topic with the same configuration"><${Icon} name="copy" />Clone<//>
      ${ordinary && html`<${ChangeButton} needs=${{ topic: 'ALTER', of: name }} onClick=${() => setDialog('partitions')} reason=${protectedReason}><${Icon} name="plus" />Add partitions<//>`}
      <${ChangeButton} needs=${{ topic: 'ALTER_CONFIGS', of: name }} onClick=${() => setDialog('protection')} reason=${protectedReason}>${isProtected ? 'Unprotect' : 'Protect'}<//>
      ${!topic.value.view_of && html`<${ChangeButton} needs=${{ topic: 'DELETE', of: name }} class="danger" onClick=${() => setDialog('empty')} reason=${deletionReason}>Empty<//>`}
      <${ChangeButton} needs=${{ topic: 'DELETE', of: name }} class="danger" onClick=${() => setDialog('delete')} reason=${deletionReason}>Delete<//>
    <//>
    <${Problem} error=${topic.error} />
    ${topic.value.view_of && html`<${ViewFigures} topic=${topic.value} figures=${figures.value?.topics[0]} configs=${configs.value?.configs} />`}
    ${tab === 'messages'
      ? html`<${Messages} key=${revision} topic=${name} described=${topic} head=${(note, actions) => html`<div class="tab-row">${tabs}<div class="bar">${note}${actions}</div></div>`} />`
      : tabs}
    ${tab !== 'messages' && !topic.value.view_of && html`<${Figures} topic=${topic.value} figures=${figures.value?.topics[0]} configs=${configs.value?.configs} />`}
    ${tab === 'views' && html`<${TopicViews} topic=${name} />`}
    ${tab === 'partitions' && html`<${TopicPartitions} topic=${name} registered=${partitions} tiered=${value(configs.value?.configs, 'remote.storage.enable') === 'true'} />`}
    ${tab === 'analysis' && html`<${TopicAnalysis} topic=${name} records=${figures.value?.topics[0]?.records} />`}
    ${tab === 'clients' && html`<${TopicClients} topic=${topic.value} />`}
    ${tab === 'groups' && html`<${TopicGroups} topic=${name} />`}
    ${tab === 'groups' && topic.value.overrides['retention.hold.groups'] && html`<${TopicHolds} topic=${name} />`}
    ${tab === 'settings' && html`<${Loaded} from=${configs} what="Loading the configuration">${({ configs: all }) =>
      html`<${Settings} configs=${all} of="topic ${name}" own="DYNAMIC_TOPIC" needs=${{ topic: 'ALTER_CONFIGS', of: name }} editable=${(key) => isEditable(topic.value, key)} onDone=${changed}
        save=${(changes, query) => patch(path`/admin/topics/${name}/configs`, { configs: changes }, query)} />`}<//>`}
    ${dialog === 'clone' && html`<${CloneDialog} topic=${topic.value} onClose=${close} onSend=${(target) => setDialog({ target })} />`}
    ${dialog.target && html`<${SendDialog} topic=${name} query=${{}} records=${[]} target=${dialog.target} onClose=${close} />`}
    ${dialog === 'about' && html`<${DescribeTopicDialog} topic=${topic.value} onClose=${close} onDone=${changed} />`}
    ${dialog === 'partitions' && html`<${AddPartitionsDialog} topic=${name} now=${partitions.length} onClose=${close} onDone=${changed} />`}
    ${dialog === 'protection' && html`<${ProtectionDialog} topic=${name} enable=${!isProtected} onClose=${close} onDone=${changed} />`}
    ${dialog === 'empty' && html`<${EmptyTopicDialog} topic=${name} onClose=${close} onDone=${changed} />`}
    ${dialog === 'delete' && html`<${DeleteTopicDialog} topic=${name} viewOf=${topic.value.view_of} onClose=${close} onDone=${() => navigate('/console/topics')} />`}
  <//>`;
}

/** Clones a topic, and optionally copies its records. A view cannot take any, and a schedule topic would deliver them again. */
function CloneDialog({ topic, onClose, onSend }) {
  const [records, setRecords] = useState(false);
  // The dialog closes itself on success, so the next step is deferred until then.
  const done = ({ topic_name: name }) => setTimeout(() => (records ? onSend(name) : navigate(topicHref(name))));
  return html`<${CreateTopicDialog} from=${likeTopic(topic)} title="Clone ${topic.name}" onClose=${onClose} onDone=${done}>
    ${isOrdinary(topic) && html`<label class="check"><input type="checkbox" checked=${records} onChange=${(event) => setRecords(event.currentTarget.checked)} />Also copy the records</label>`}<//>`;
}

const overrides = (loaded) => (loaded ? count(loaded.configs.filter(({ source }) => source === 'DYNAMIC_TOPIC').length) : undefined);
const value = (configs, key) => configs?.find(({ name }) => name === key)?.value;

function About({ topic, configs }) {
  const cleanup = value(configs, 'cleanup.policy');
  const seesAll = useSeesCluster();
  return html`${topic.description && html`<span class="described">${topic.description}</span>`}<span class="bar">
    ${topic.owner && html`<span>Owner: <strong>${topic.owner}</strong></span>`}
    ${topic.view_of && html`<span>View of <${Link} href=${topicHref(topic.view_of)}>${topic.view_of}<//></span>`}
    ${scheduleTarget(topic) && html`<span><${Link} href=${path`/console/schedules/${topic.name}`}>Schedule topic<//> for ${topicLink(scheduleTarget(topic))}</span>`}
    ${topic.internal && html`<${Badge}>internal<//>`}
    ${topic.leaderless > 0 && html`<${Badge} tone="bad">${plural(topic.leaderless, 'partition')} offline<//>`}
    ${topic.under_replicated > 0 && html`<${Badge} tone="warn">${plural(topic.under_replicated, 'partition')} under-replicated<//>`}
    ${cleanup && html`<${Badge}>cleanup: ${cleanup}<//>`}
    <code class="quiet" title="Topic ID">${topic.id}</code>
    ${seesAll && html`<${Link} href=${accessHref('rules', { type: 'TOPIC', name: topic.name })}>ACLs<//>`}
  </span>`;
}

/** The replica count after any reassignment in progress. It can differ between partitions. */
function replicas(partitions) {
  const counts = partitions.map((partition) => partition.replicas.length - partition.removing.length);
  const [least, most] = [Math.min(...counts), Math.max(...counts)];
  return least === most ? `${plural(most, 'replica')} each` : `${least} to ${most} replicas each`;
}

/** A view stores nothing, so its definition takes the place of sizes and incoming rates. */
function ViewFigures({ topic, figures, configs }) {
  const setting = (key) => (configs ? value(configs, key) || 'none' : '–');
  return html`<dl class="figures">
    <${Figure} name="Partitions" note="shared with the topic">${count(topic.partitions.length)}<//>
    <${Figure} name="Out" note="to consumers of the view">${orUnknown(bytesPerSecond, figures?.bytes_out_per_s)}<//>
    <${Figure} name="Filter" note="view.filter"><code>${setting('view.filter')}</code><//>
    <${Figure} name="Masked fields" note="view.mask"><code>${setting('view.mask')}</code><//>
  </dl>`;
}

function Figures({ topic, figures, configs }) {
  const age = value(configs, 'retention.ms');
  const size = value(configs, 'retention.bytes');
  const cleanup = value(configs, 'cleanup.policy') ?? 'delete';
  const sizeBound = size === undefined ? ' ' : size === NO_BOUND ? 'no size limit' : `${bytes(Number(size))} per partition`;
  return html`<dl class="figures">
    <${Figure} name="Partitions" note=${replicas(topic.partitions)}>${count(topic.partitions.length)}<//>
    <${Figure} name="Records" note=${scheduleTarget(topic) ? 'including delivery progress' : 'committed'}>${storedRecords(figures)}<//>
    <${Figure} name="Size" note="leader replicas">${orUnknown(bytes, figures?.size_bytes)}<//>
    <${Figure} name="In" note=${perSecond(figures?.records_in_per_s).replace('/s', ' records/s')}>${orUnknown(bytesPerSecond, figures?.bytes_in_per_s)}<//>
    <${Figure} name="Out" note="to consumers">${orUnknown(bytesPerSecond, figures?.bytes_out_per_s)}<//>
    ${cleanup.includes('delete')
      ? html`<${Figure} name="Retention" note=${sizeBound}>${age === undefined ? '–' : duration(Number(age))}<//>`
      : html`<${Figure} name="Retention" note="compacted, no time limit">latest per key<//>`}
  </dl>`;
}
