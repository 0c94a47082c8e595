import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, post, remove } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { alertId, byUrgency, isAllClear, loud, useAlerts } from '../lib/alerts.js';
import { usePhone } from '../lib/phone.js';
import { Link } from '../lib/router.js';
import { duration, plural, time } from '../lib/format.js';
import { Icon } from '../components/Icon.js';
import { Menu } from '../components/Menu.js';
import { Page } from '../components/Page.js';
import { Table } from '../components/Table.js';
import { toast } from '../components/Toasts.js';
import { Badge, ChangeButton, PageHead } from '../components/parts.js';
import { Empty, Loaded, Problem } from '../components/states.js';
import { DeliveryDialog } from './alert-delivery.js';
import { Findings, HotKeys, Since } from '../components/Findings.js';
import { nextStep } from './next-steps.js';

const MUTES = [['1', 'For 1 hour'], ['8', 'For 8 hours'], ['168', 'For 1 week'], ['', 'Permanently']];

function Next({ alert }) {
  const step = nextStep(alert);
  return step && html`<${Link} href=${step.href}>${step.label}<//>`;
}

/** A broker of 1.0.0 sends no mute_subject. */
const subjectOf = ({ mute_subject: subject, group, broker }) => subject ?? String(group ?? broker ?? '');

/** The mute that applies to a muted alert. */
const muteOf = (alert, mutes) => mutes.find(({ name, subject }) => name === alert.name && [subjectOf(alert), alert.topic, String(alert.broker)].includes(subject))
  ?? { name: alert.name, subject: subjectOf(alert), muted_until_ms: alert.muted_until_ms };

const remaining = ({ muted_until_ms: until }) => (until ? `Muted for another ${duration(until - Date.now())}` : 'Muted permanently');

const Unmute = ({ mute, change }) => html`<${ChangeButton} needs=${{ cluster: 'ALTER' }} title=${remaining(mute)}
  onClick=${() => change(() => remove('/admin/alerts/mutes', { alert: mute.name, subject: mute.subject }), 'Alert unmuted.')}>Unmute<//>`;

const Message = ({ alert }) => html`${alert.stale && html`<span class="quiet">Last known state: </span>`}${alert.message}<${HotKeys} keys=${alert.keys} />`;

const muteColumns = (change) => [
  { key: 'name', title: 'Alert', cell: ({ name }) => html`<code>${name}</code>` },
  { key: 'subject', title: 'Subject', cell: ({ subject }) => subject || 'Cluster' },
  { key: 'until', title: 'Duration', spare: true, cell: remaining },
  { key: 'mute', title: 'Mute', hidden: true, stays: true, width: '110px', cell: (mute) => html`<${Unmute} mute=${mute} change=${change} />` },
];

const Severity = ({ alert: { severity, muted } }) => html`<${Badge} tone=${muted ? '' : severity === 'critical' ? 'bad' : 'warn'}>${severity}<//>`;

const columns = (change, phone, mutes) => [
  { key: 'severity', title: 'Severity', spare: true, width: '96px', cell: (alert) => html`<${Severity} alert=${alert} />` },
  { key: 'message', title: 'Description', least: 200, cell: (alert) => (phone
    ? html`<div class="deed anywhere"><span><${Severity} alert=${alert} /> <${Since} alert=${alert} /></span><span><${Message} alert=${alert} /></span><${Next} alert=${alert} /></div>`
    : html`<${Message} alert=${alert} />`) },
  { key: 'next', title: 'Suggested action', spare: true, width: '170px', cell: (alert) => html`<${Next} alert=${alert} />` },
  { key: 'since', title: 'Duration', spare: true, width: '130px', cell: (alert) => html`<${Since} alert=${alert} />` },
  { key: 'mute', title: 'Mute', hidden: true, stays: true, width: '110px', cell: (alert) => (alert.muted
    ? html`<${Unmute} mute=${muteOf(alert, mutes)} change=${change} />`
    : html`<${Menu} label="Mute" needs=${{ cluster: 'ALTER' }} title="Applies to all users, and to email and webhook notifications">${(close) => MUTES.map(([hours, label]) => html`<button type="button" class="item" key=${hours}
        onClick=${() => { close(); change(() => post('/admin/alerts/mutes', { alert: alert.name, subject: subjectOf(alert), ...(hours && { hours: Number(hours) }) }), 'Alert muted.'); }}>${label}</button>`)}<//>`) },
];

/** Sends a test notification to each receiver and shows the result. */
function SendTest({ receivers, onSent }) {
  const send = async () => {
    try {
      for (const { receiver, problem } of (await post('/admin/alerts/test')).results) {
        toast(problem ? `Test notification to ${receiver} failed: ${problem}` : `Test notification sent to ${receiver}.`, { bad: Boolean(problem) });
      }
    } catch (error) {
      toast(error.message, { bad: true });
    }
    onSent();
  };
  return html`<${ChangeButton} needs=${{ cluster: 'ALTER' }} reason=${receivers?.length === 0 ? 'No webhook or SMTP server is configured.' : ''} onClick=${send}>Send test<//>`;
}

/** The result of the latest delivery to a receiver. */
function Delivery({ status: { receiver, state, problem, time_ms: at } }) {
  if (state === 'failing') return html`<${Problem} error=${{ message: `Notifications do not reach ${receiver}: ${problem}${at ? ` (last attempt: ${time(at)})` : ''}` }} />`;
  return html`<p class="note">${state === 'delivered'
    ? `The latest notification was delivered to ${receiver} (${time(at)}).`
    : `It is unknown whether notifications reach ${receiver}. Choose Send test to find out.`}</p>`;
}

/** The active and muted alerts for the cluster, its disks and its groups. */
export default function AlertsPage() {
  const load = useAlerts();
  const phone = usePhone();
  const [delivery, setDelivery] = useState(false);
  const receivers = useLoad((signal) => get('/admin/alerts/receivers', {}, signal), [], { everyMs: 5_000 });
  const alerts = load.value?.alerts ?? [];
  const standing = loud(alerts);
  const pending = load.value?.pending ?? [];
  const muted = alerts.filter((alert) => alert.muted);
  const mutes = load.value?.mutes ?? [];
  const otherMutes = mutes.filter((mute) => !muted.some((alert) => muteOf(alert, mutes) === mute));
  const change = async (ask, words) => {
    try {
      await ask();
      toast(words);
      load.reload();
    } catch (error) {
      toast(error.message, { bad: true });
    }
  };
  const table = (label, rows) => html`<${Table} airy label=${label} columns=${columns(change, phone, mutes)} rows=${[...rows].sort(byUrgency)} rowKey=${alertId} />`;
  return html`<${Page}>
    <${PageHead} title="Alerts" about=${load.value ? (alerts.length ? `${plural(alerts.length, 'alert')}${muted.length ? `, ${muted.length} muted` : ''}` : pending.length ? 'No alerts yet' : 'No active alerts') : ' '}>
      <${SendTest} receivers=${receivers.value?.receivers} onSent=${receivers.reload} />
      <${ChangeButton} needs=${{ cluster: 'ALTER_CONFIGS' }} onClick=${() => setDelivery(true)}><${Icon} name="send" />Notifications<//>
    <//>
    ${receivers.value?.statuses.map((status) => html`<${Delivery} key=${status.receiver} status=${status} />`)}
    ${receivers.value?.statuses.length === 0 && html`<p class="note">Notifications are not configured. Add a webhook or an SMTP server to receive alerts outside the console.</p>`}
    <${Loaded} from=${load} what="Loading alerts">${() => html`
      ${pending.length > 0 && html`<p class="quiet">These problems began recently. They become alerts if they persist.</p><${Findings} label="Pending alerts" alerts=${[...pending].sort(byUrgency)} />`}
      ${standing.length === 0
        ? isAllClear(load) && html`<${Empty} icon="check" title="The cluster is healthy">No partition, broker, disk or group needs attention. The thresholds are set by the <code>alert.*</code> and <code>group.alert.*</code> broker configs.<//>`
        : table('Alerts', standing)}
      ${muted.length > 0 && html`<h2>Muted</h2>${table('Muted alerts', muted)}`}
      ${otherMutes.length > 0 && html`<h2>Other mutes</h2><p class="quiet">These alerts are not active. If one is raised, no notification is sent.</p>
        <${Table} airy label="Other mutes" columns=${muteColumns(change)} rows=${otherMutes} rowKey=${({ name, subject }) => `${name} ${subject}`} />`}`}<//>
    ${delivery && html`<${DeliveryDialog} receivers=${receivers.value?.receivers} onDone=${receivers.reload} onClose=${() => setDelivery(false)} />`}
  <//>`;
}
