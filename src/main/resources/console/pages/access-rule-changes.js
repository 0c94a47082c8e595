// Dialogs that create a single ACL and delete ACLs.
import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { post, remove } from '../lib/api.js';
import { plural } from '../lib/format.js';
import { KIND_OPTIONS, OPERATIONS, named, whoField } from '../lib/rules.js';
import { Field } from '../components/Field.js';
import { PlanDialog, planned } from '../components/PlanDialog.js';
import { SuggestField } from '../components/SuggestField.js';
import { Additions, Effects, RuleList, isGrave } from './access-effects.js';

const LISTS = { TOPIC: 'topics', GROUP: 'groups', USER: 'users' };

export function AddRuleDialog({ who = '', onDone, onClose }) {
  const [form, setForm] = useState({ principal: whoField(who), permission: 'ALLOW', operation: 'READ', type: 'TOPIC', name: '', host: '*' });
  const set = (field) => (value) => setForm((before) => ({ ...before, [field]: value }));
  const setType = (type) => setForm((before) => ({ ...before, type, operation: OPERATIONS[type].includes(before.operation) ? before.operation : OPERATIONS[type][0] }));
  const { principal, permission, operation, type, name, host } = form;
  const isCluster = type === 'CLUSTER';
  const acls = [{ principal: principal.trim(), permission, operation, host: host.trim(), ...(isCluster ? { resource_type: type } : named(type, name)) }];
  return html`<${PlanDialog} title="Create ACL" action="Create ACL" inputs=${acls} danger=${permission === 'DENY'}
      ready=${principal.trim() !== '' && host.trim() !== '' && (isCluster || name.trim() !== '')}
      run=${(dryRun) => post('/admin/acls', { acls }, { dry_run: dryRun })} worth=${(plan) => plan.added.length > 0}
      done="ACL created." onDone=${onDone} onClose=${onClose} confirm=${(plan) => (isGrave(plan) ? 'lock out' : '')}
      plan=${(plan) => html`<${Additions} plan=${plan} />`}>
    <div class="fields">
      <${SuggestField} list="users" label="Principal" name="who" value=${principal} onInput=${set('principal')} autofocus required hint="User:* matches all users." />
      <${Field} label="Permission" kind="select" name="permission" options=${[['ALLOW', 'Allow'], ['DENY', 'Deny']]} value=${permission} onInput=${set('permission')}
        hint=${permission === 'DENY' ? 'Takes precedence over any allow ACL.' : ''} />
      <${Field} label="Operation" kind="select" name="operation" options=${OPERATIONS[type].map((each) => [each, each])} value=${operation} onInput=${set('operation')} />
      <${Field} label="Resource type" kind="select" name="type" options=${KIND_OPTIONS} value=${type} onInput=${setType} />
      ${!isCluster && html`<${SuggestField} list=${LISTS[type]} label="Resource name" name="name" value=${name} onInput=${set('name')} required hint="A name, a prefix such as orders-*, or * for all." />`}
      <${Field} label="Host" name="host" value=${host} onInput=${set('host')} hint="An IP address, a range such as 10.0.0.0/8, or * for any host." />
    </div>
  <//>`;
}

/** Shows the ACLs that match a filter, then deletes them. */
export function RemoveRulesDialog({ title, filter, onDone, onClose }) {
  return html`<${PlanDialog} title=${title} action="Delete" danger run=${(dryRun, shown) => remove('/admin/acls', { ...filter, ...planned(dryRun, shown) })}
      worth=${(plan) => plan.removed.length > 0} confirm=${(plan) => (isGrave(plan) ? 'lock out' : '')}
      done=${(result) => `${plural(result.removed.length, 'ACL')} deleted.`} onDone=${onDone} onClose=${onClose}
      plan=${(plan) => html`${plan.removed.length > 0
        ? html`<h3>${plural(plan.removed.length, 'ACL')} will be deleted</h3><${RuleList} rules=${plan.removed} />`
        : html`<p>These ACLs have already been deleted.</p>`}
        <${Effects} effects=${plan.effects} />
        ${plan.removed.length > 0 && plan.effects.losses.length === 0 && html`<p class="quiet">No user will lose permissions.</p>`}`} />`;
}
