import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path, post } from '../lib/api.js';
import { plural } from '../lib/format.js';
import { navigate } from '../lib/router.js';
import { SCHEDULE_TARGET } from '../lib/topics.js';
import { Warnings } from '../components/Consequences.js';
import { Field } from '../components/Field.js';
import { PlanDialog } from '../components/PlanDialog.js';
import { SuggestField } from '../components/SuggestField.js';

/** Creates a schedule topic with as many partitions as its target, so that a key keeps its partition with every client's partitioner. */
export function CreateScheduleDialog({ onClose }) {
  const [form, setForm] = useState({ target: '', name: '' });
  const set = (field) => (text) => setForm((before) => ({ ...before, [field]: text }));
  const target = form.target.trim();
  const suggested = target && `${target}-later`;
  const name = form.name.trim() || suggested;
  async function run(dryRun, plan) {
    const partitions = dryRun ? (await get(path`/admin/topics/${target}`)).partitions.length : plan.partitions_count;
    return post('/admin/topics', { topic_name: name, partitions_count: partitions, configs: { [SCHEDULE_TARGET]: target } }, { dry_run: dryRun });
  }
  return html`<${PlanDialog} title="Create schedule topic" action="Create schedule topic" inputs=${[target, name]} ready=${target !== ''} run=${run}
      plan=${(plan) => html`<${Warnings} warnings=${plan.warnings} /><p>Topic <strong>${plan.topic_name}</strong> will have ${plural(plan.partitions_count, 'partition')},
        and deliver its records to <strong>${target}</strong> when they are due. The target and the partition count cannot be changed later.</p>`}
      done="Created schedule topic ${name}." onDone=${() => navigate(path`/console/schedules/${name}`)} onClose=${onClose}>
    <${SuggestField} list="targets" label="Target topic" name="target" value=${form.target} onInput=${set('target')} autofocus required hint="The topic that receives the records." />
    <${Field} label="Name" name="name" value=${form.name} onInput=${set('name')} placeholder=${suggested} maxlength="249" />
  <//>`;
}
