import { useEffect, useMemo, useRef, useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { Link, navigate, partOf, useQuery } from '../lib/router.js';
import { ago, count, duration, orUnknown, plural } from '../lib/format.js';
import { Health } from '../components/Health.js';
import { Page } from '../components/Page.js';
import { ChangeButton, Figure, PageHead, Tabs } from '../components/parts.js';
import { Failed, Loading, Problem } from '../components/states.js';
import { GroupState } from './groups.js';
import { DeleteGroupDialog, ResetGroupDialog } from './group-changes.js';
import { GroupConfigs } from './group-configs.js';
import { GroupHistory } from './group-history.js';
import { GroupLag, heldBack } from './group-lag.js';
import { GroupMembers } from './group-members.js';
import { GroupShares } from './group-shares.js';
import { GroupTasks } from './group-tasks.js';
import { GroupTrouble } from './group-trouble.js';
import { accessHref, groupHref } from './links.js';

const EVERY_MS = 2_000;
const KEPT_POINTS = 900;
const NONE = [];

/** Converts the coordinator's lag history from columns to points. */
function pointsOf({ time_ms: times, lag, partitions }) {
  return times.map((ms, index) => ({
    time_ms: ms,
    total: lag[index],
    lags: new Map(partitions.map((of) => [`${of.topic}-${of.partition}`, of.lag[index]])),
  }));
}

/** The coordinator's lag history, followed by the samples taken since the page was opened: {time_ms, total, lags by partition}. */
function useCourse(name, watch) {
  const course = useRef({ name, points: [] });
  const [, redraw] = useState(0);
  const past = useLoad((signal) => get(path`/admin/groups/${name}/lag-history`, {}, signal), [name]);
  useEffect(() => {
    if (course.current.name !== name) course.current = { name, points: [] };
    if (!watch) return;
    const lags = new Map(watch.partitions.map(({ topic, partition, lag }) => [`${topic}-${partition}`, lag]));
    course.current.points = [...course.current.points.slice(1 - KEPT_POINTS), { time_ms: Date.now(), total: watch.lag, lags }];
    redraw((round) => round + 1);
  }, [name, watch]);
  const now = course.current.name === name ? course.current.points : NONE;
  return useMemo(() => {
    const before = now[0]?.time_ms ?? Infinity;
    const remembered = past.value?.group === name ? pointsOf(past.value) : NONE;
    return [...remembered.filter(({ time_ms: ms }) => ms < before), ...now];
  }, [past.value, name, now]);
}

/** One group: its lag, members and rebalance history. */
export default function GroupPage({ params: { group: name } }) {
  const [{ tab: asked }] = useQuery();
  const [dialog, setDialog] = useState('');
  const close = () => setDialog('');
  const watch = useLoad((signal) => get(path`/admin/groups/${name}/watch`, {}, signal), [name], { everyMs: EVERY_MS });
  const points = useCourse(name, watch.value);
  const group = watch.value;
  if (!group) return html`<${Page}><${PageHead} title=${name} />${watch.error ? html`<${Failed} error=${watch.error} retry=${watch.reload} about=${{ list: 'groups', name, href: groupHref }} />` : html`<${Loading} />`}<//>`;
  const shares = /share/i.test(group.type); // Its members share records, not partitions.
  const streams = /streams/i.test(group.type); // The broker assigns its tasks.
  const tab = partOf(asked, [shares ? 'shares' : 'lag', ...(streams ? ['tasks'] : []), 'members', 'history', 'settings']);
  const members = group.members.length;
  const active = members ? `The group has ${plural(members, 'active member')}. Stop its consumers first.` : '';
  const busy = group.internal ? 'This is an internal group.' : active;
  return html`<${Page}>
    <${PageHead} title=${name} about=${html`<span class="bar"><${Health} of=${group} /><${GroupState} state=${group.state} /><span class="quiet">${group.type} protocol</span>
      <${Link} href=${accessHref('rules', { type: 'GROUP', name })}>ACLs<//></span>`}>
      <${ChangeButton} needs=${{ group: 'READ', of: name }} onClick=${() => setDialog('reset')} reason=${busy || (shares && 'Use millrace group reset-offsets for a share group.') || ''}>Reset offsets<//>
      <${ChangeButton} needs=${{ group: 'DELETE', of: name }} class="danger" onClick=${() => setDialog('delete')} reason=${busy}>Delete<//>
    <//>
    <${Problem} error=${watch.error} />
    <${GroupTrouble} group=${group} />
    ${!shares && html`<${Figures} group=${group} />`}
    <${Tabs} current=${tab} href=${(each) => groupHref(name) + (each === 'lag' || each === 'shares' ? '' : `?tab=${each}`)}
      tabs=${[shares ? ['shares', 'Jobs'] : ['lag', 'Lag', count(group.partitions.length)], ...(streams ? [['tasks', 'Tasks']] : []), ['members', 'Members', count(members)], ['history', 'Rebalances', count(group.rebalance_count)], ['settings', 'Configuration']]} />
    ${tab === 'shares' && html`<${GroupShares} name=${name} group=${group} points=${points} />`}
    ${tab === 'lag' && html`<${GroupLag} group=${group} points=${points} />`}
    ${tab === 'tasks' && html`<${GroupTasks} name=${name} />`}
    ${tab === 'members' && html`<${GroupMembers} name=${name} group=${group} />`}
    ${tab === 'history' && html`<${GroupHistory} name=${name} />`}
    ${tab === 'settings' && html`<${GroupConfigs} name=${name} type=${group.type} />`}
    ${dialog === 'reset' && html`<${ResetGroupDialog} name=${name} partitions=${group.partitions} onClose=${close} onDone=${watch.reload} />`}
    ${dialog === 'delete' && html`<${DeleteGroupDialog} name=${name} shares=${shares} partitions=${group.partitions.filter(({ committed }) => committed !== null)} onClose=${close} onDone=${() => navigate('/console/groups')} />`}
  <//>`;
}

function Figures({ group }) {
  const lost = group.partitions.filter((partition) => partition.lost).length;
  const orphans = group.members.length ? group.partitions.filter(({ owner }) => !owner).length : 0;
  const heard = group.heartbeat_age_ms;
  const held = group.partitions.reduce((sum, partition) => sum + heldBack(partition), 0);
  return html`<dl class="figures">
    <${Figure} name="Lag" tone=${held ? 'warn' : ''} note=${held ? `plus ${count(held)} blocked by an open transaction` : 'unconsumed records'}>${orUnknown(count, group.lag)}<//>
    <${Figure} name="Time lag" note="oldest unconsumed record">${group.lag === 0 ? '0 s' : orUnknown(duration, group.lag_ms)}<//>
    <${Figure} name="Members" note=${heard === null ? 'no active members' : `last heartbeat ${ago(Date.now() - heard)}`}>${count(group.members.length)}<//>
    <${Figure} name="Partitions" tone=${lost ? 'bad' : orphans ? 'warn' : ''}
      note=${lost ? `${plural(lost, 'partition')} with data loss` : orphans ? `${count(orphans)} unassigned` : 'consumed by the group'}>${count(group.partitions.length)}<//>
    <${Figure} name="Last commit" note="on any partition">${group.since_commit_ms === null ? 'never' : ago(Date.now() - group.since_commit_ms)}<//>
    <${Figure} name="Rebalances" note="known to the coordinator">${count(group.rebalance_count)}<//>
  </dl>`;
}
