import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, patch, path, post, remove } from '../lib/api.js';
import { usePages } from '../lib/load.js';
import { Link, useQuery } from '../lib/router.js';
import { count, plural } from '../lib/format.js';
import { listed, whoField, whoName } from '../lib/rules.js';
import { Field } from '../components/Field.js';
import { Icon } from '../components/Icon.js';
import { LongList } from '../components/LongList.js';
import { Menu } from '../components/Menu.js';
import { PlanDialog, planned } from '../components/PlanDialog.js';
import { SearchBox } from '../components/SearchBox.js';
import { SuggestField } from '../components/SuggestField.js';
import { ChangeButton } from '../components/parts.js';
import { Empty } from '../components/states.js';
import { NotControlled, isOff } from './access-off.js';
import { Effects, RuleList, isGrave } from './access-effects.js';
import { RecipeDialog } from './access-recipes.js';
import { accessHref } from './links.js';

const PAGE_SIZE = 100;

const names = (text) => text.split(',').map((name) => name.trim()).filter(Boolean);

const columns = (open) => [
  { key: 'name', title: 'Role', width: '24%', least: 110, cell: ({ name }) => html`<${Link} href=${accessHref('rules', { who: `Role:${name}` })} title=${name}>${name}<//>` },
  { key: 'members', title: 'Members', least: 150, cell: ({ members }) => (members.length ? members.map(whoName).join(', ') : html`<span class="quiet">none</span>`) },
  { key: 'acls', title: 'ACLs', number: true, width: '78px', cell: ({ acls }) => count(acls) },
  { key: 'change', title: 'Actions', hidden: true, stays: true, width: '124px', cell: (role) => html`<${Menu} label="Actions" aria-label="Actions for ${role.name}">${(close) => {
    const item = (what, label) => html`<${ChangeButton} needs=${{ cluster: 'ALTER' }} class="item" onClick=${() => { close(); open({ what, role }); }}>${label}<//>`;
    return html`${item('rights', 'Grant permissions')}${item('members', 'Edit members')}${item('delete', 'Delete')}`;
  }}<//>` },
];

/** Roles: sets of ACLs that several principals share. */
export function Roles({ head }) {
  const [{ search = '' }, setQuery] = useQuery();
  const [{ what, role }, setDialog] = useState({});
  const ask = async (page, signal) => {
    const { total, roles } = await get('/admin/roles', { search, page, page_size: PAGE_SIZE }, signal);
    return { total, rows: roles };
  };
  const pages = usePages(ask, [search], { pageSize: PAGE_SIZE, everyMs: 5_000 });
  const shown = { onClose: () => setDialog({}), onDone: pages.reload };
  const off = isOff(pages.error);
  return html`
    ${head(pages.total === undefined ? ' ' : plural(pages.total, 'role'), html`<${ChangeButton} needs=${{ cluster: 'ALTER' }} class="primary" reason=${off ? pages.error.message : ''} onClick=${() => setDialog({ what: 'create' })}><${Icon} name="plus" />Create role<//>`)}
    ${off ? html`<${NotControlled} />` : html`<div class="bar"><${SearchBox} label="Search roles" value=${search} onSearch=${(text) => setQuery({ search: text })} /></div>
    <${LongList} label="Roles" what="Loading roles" pages=${pages} columns=${columns(setDialog)} rowKey=${({ name }) => name}
      empty=${search
        ? html`<${Empty} title="No roles match “${search}”" />`
        : html`<${Empty} title="No roles">The ACLs of a role apply to all of its members. Create a role for users who need the same permissions.<//>`} />`}
    ${what === 'create' && html`<${CreateRoleDialog} ...${shown} />`}
    ${what === 'members' && html`<${MembersDialog} role=${role} ...${shown} />`}
    ${what === 'rights' && html`<${RecipeDialog} who=${`Role:${role.name}`} ...${shown} />`}
    ${what === 'delete' && html`<${DeleteRoleDialog} role=${role} ...${shown} />`}`;
}

const MembersField = (props) => html`<${SuggestField} list="users" label="Members" name="members" hint="Usernames, or user groups such as Group:ops. Separate multiple members with commas." ...${props} />`;

function CreateRoleDialog({ onDone, onClose }) {
  const [name, setName] = useState('');
  const [members, setMembers] = useState('');
  const body = { name: name.trim(), members: names(members) };
  return html`<${PlanDialog} title="Create role" action="Create role" inputs=${body} ready=${body.name !== '' && body.members.length > 0} run=${(dryRun) => post('/admin/roles', body, { dry_run: dryRun })}
      done="Role ${body.name} created." onDone=${onDone} onClose=${onClose} confirm=${(plan) => (isGrave(plan) ? 'lock out' : '')}
      plan=${(plan) => html`<p>Members: ${listed(plan.members.map(whoName))}.
        ${plan.acls > 0 && ` This role name already has ${plural(plan.acls, 'ACL')}.`}</p><${Effects} effects=${plan.effects} />`}>
    <${Field} label="Name" name="role" value=${name} onInput=${setName} autofocus required hint="For example, analyst." />
    <${MembersField} value=${members} onInput=${setMembers} required />
  <//>`;
}

function MembersDialog({ role, onDone, onClose }) {
  const [text, setText] = useState(role.members.map(whoField).join(', '));
  const before = role.members.map(whoField);
  const after = names(text);
  const body = { add: after.filter((name) => !before.includes(name)), remove: before.filter((name) => !after.includes(name)) };
  return html`<${PlanDialog} title="Members of role ${role.name}" action="Save" inputs=${body} ready=${body.add.length + body.remove.length > 0}
      run=${(dryRun) => patch(path`/admin/roles/${role.name}`, body, { dry_run: dryRun })} done="Members of role ${role.name} updated." onDone=${onDone} onClose=${onClose}
      confirm=${(plan) => (isGrave(plan) ? 'lock out' : '')}
      plan=${(plan) => html`<p>${plan.members.length ? html`Members: ${listed(plan.members.map(whoName))}.` : 'The role will have no members.'}</p><${Effects} effects=${plan.effects} />`}>
    <${MembersField} value=${text} onInput=${setText} autofocus />
  <//>`;
}

function DeleteRoleDialog({ role, onDone, onClose }) {
  return html`<${PlanDialog} title="Delete role ${role.name}" action="Delete role" danger run=${(dryRun, shown) => remove(path`/admin/roles/${role.name}`, planned(dryRun, shown))}
      done="Role ${role.name} deleted." onDone=${onDone} onClose=${onClose} confirm=${(plan) => (isGrave(plan) ? 'lock out' : '')}
      plan=${(plan) => html`<p>${plan.members.length ? html`${listed(plan.members.map(whoName))} will lose this role.` : 'The role has no members.'}</p>
        ${plan.acls.length > 0 && html`<h3>${plural(plan.acls.length, 'ACL')} will be deleted</h3><${RuleList} rules=${plan.acls} />`}<${Effects} effects=${plan.effects} />`} />`;
}
