import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { useNoCreation } from '../lib/rights.js';
import { Link } from '../lib/router.js';
import { count, duration, plural, time } from '../lib/format.js';
import { Icon } from '../components/Icon.js';
import { Page } from '../components/Page.js';
import { Table } from '../components/Table.js';
import { Badge, ChangeButton, PageHead } from '../components/parts.js';
import { Empty, Incomplete, Loaded } from '../components/states.js';
import { topicLink } from './links.js';
import { CreateScheduleDialog } from './schedule-create.js';

/** Records are briefly overdue while they are being delivered. */
const LATE_MS = 5_000;

const COLUMNS = [
  { key: 'topic', title: 'Schedule topic', cell: ({ topic }) => html`<${Link} href=${path`/console/schedules/${topic}`}>${topic}<//>` },
  { key: 'target', title: 'Target', cell: ({ target }) => target && topicLink(target) },
  { key: 'pending', title: 'Pending', number: true, width: '130px', cell: ({ pending, complete }) => `${complete ? '' : '≥ '}${count(pending)}` },
  { key: 'next', title: 'Next due', width: '190px', cell: ({ next_due_ms: ms }) => (ms === null ? '' : time(ms)) },
  { key: 'state', title: 'State', width: '150px', cell: (schedule) => state(schedule) },
];

/** Whether a schedule topic delivers on time. */
export function state({ error, overdue_ms: overdueMs, complete }) {
  if (error) return html`<${Badge} tone="bad" title=${error}>stalled<//>`;
  if (overdueMs >= LATE_MS) return html`<${Badge} tone="bad">${duration(overdueMs)} late<//>`;
  return complete ? html`<${Badge} tone="good">on time<//>` : html`<${Badge} title="Partitions are loading or have no reachable leader.">incomplete<//>`;
}

export const useSchedules = () => useLoad((signal) => get('/admin/schedules', {}, signal), [], { everyMs: 5_000 });

/** Topics that have a schedule.target. */
export default function SchedulesPage() {
  const load = useSchedules();
  const [creating, setCreating] = useState(false);
  const noCreation = useNoCreation();
  const schedules = load.value?.schedules ?? [];
  return html`<${Page}>
    <${PageHead} title="Schedules" about=${load.value ? plural(schedules.length, 'schedule topic') : ' '}>
      <${ChangeButton} class="primary" reason=${noCreation} onClick=${() => setCreating(true)}><${Icon} name="plus" />Create schedule topic<//>
    <//>
    <${Incomplete} unresponsive=${load.value?.unresponsive_brokers} what="Pending records" />
    <${Loaded} from=${load} what="Loading schedules">${() => (schedules.length === 0
      ? html`<${Empty} icon="clock" title="No schedule topics">A schedule topic delivers its records to another topic later or repeatedly.<//>`
      : html`<${Table} label="Schedule topics" columns=${COLUMNS} rows=${schedules} rowKey=${({ topic }) => topic} />`)}<//>
    ${creating && html`<${CreateScheduleDialog} onClose=${() => setCreating(false)} />`}
  <//>`;
}
