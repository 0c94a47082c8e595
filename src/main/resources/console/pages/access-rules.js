import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get } from '../lib/api.js';
import { usePages } from '../lib/load.js';
import { usePhone } from '../lib/phone.js';
import { Link, useQuery } from '../lib/router.js';
import { plural } from '../lib/format.js';
import { kindName, resourceName, sentence, whoName } from '../lib/rules.js';
import { Icon } from '../components/Icon.js';
import { LongList } from '../components/LongList.js';
import { SearchBox } from '../components/SearchBox.js';
import { ChangeButton } from '../components/parts.js';
import { Empty } from '../components/states.js';
import { NotControlled, isOff } from './access-off.js';
import { AddRuleDialog, RemoveRulesDialog } from './access-rule-changes.js';
import { RecipeDialog } from './access-recipes.js';
import { accessHref } from './links.js';

const PAGE_SIZE = 100;

const exactly = ({ principal, host, operation, permission, resource_type: type, resource_name: name, pattern_type: pattern }) => ({
  principal, host, operation, permission, resource_type: type, resource_name: name, pattern_type: pattern,
});

/** Links to the ACLs that match a resource, with any pattern type. */
const aboutHref = ({ resource_type: type, resource_name: name, pattern_type: pattern }) => accessHref('rules', { type, ...(pattern === 'LITERAL' && name !== '*' && { name }) });

/** On a phone, the delete button is an icon to leave space for the other columns. */
const columns = (remove, phone) => [
  { key: 'who', title: 'Principal', width: '26%', least: 84, cell: ({ principal }) => html`<${Link} href=${accessHref('rules', { who: principal })} title=${principal}>${whoName(principal)}<//>` },
  { key: 'may', title: 'Permission', width: phone ? '104px' : '210px', cell: ({ permission, operation }) => (permission === 'ALLOW' ? html`<span title="Allow ${operation}">Allow ${operation}</span>` : html`<strong class="denies">Deny ${operation}</strong>`) },
  { key: 'what', title: 'Resource', least: 110, cell: (rule) => html`<${Link} href=${aboutHref(rule)} title=${resourceName(rule)}>${resourceName(rule)}<//>` },
  { key: 'host', title: 'Host', spare: true, width: '140px', cell: ({ host }) => (host === '*' ? html`<span class="quiet">any</span>` : host) },
  { key: 'remove', title: 'Actions', hidden: true, stays: true, width: phone ? '48px' : '110px', cell: (rule) => html`<${ChangeButton} needs=${{ cluster: 'ALTER' }} class=${phone ? 'plain square' : ''} onClick=${() => remove(rule)}
    aria-label="Delete ACL: ${sentence(rule)}">${phone ? html`<${Icon} name="close" size="14" />` : 'Delete'}<//>` },
];

/** All ACLs, with filters by principal and by resource. */
export function Rules({ head }) {
  const [{ search = '', who = '', type = '', name = '' }, setQuery] = useQuery();
  const [dialog, setDialog] = useState({});
  const phone = usePhone();
  const filter = { search, principal: who, resource_type: type, resource_name: name, pattern_type: name && 'MATCH' };
  const ask = async (page, signal) => {
    const { total, acls } = await get('/admin/acls', { ...filter, page, page_size: PAGE_SIZE }, signal);
    return { total, rows: acls };
  };
  const pages = usePages(ask, [filter], { pageSize: PAGE_SIZE, everyMs: 5_000 });
  const off = isOff(pages.error);
  const filtered = Boolean(search || who || type);
  const close = () => setDialog({});
  const shown = { onClose: close, onDone: pages.reload };
  const reason = off ? pages.error.message : '';
  const chip = (label, without) => html`<button type="button" class="chip" aria-label="Remove filter: ${label}" onClick=${() => setQuery(without)}><span class="cut">${label}</span><${Icon} name="close" size="12" /></button>`;
  return html`
    ${head(pages.total === undefined || off ? ' ' : plural(pages.total, 'ACL'), html`
      <${ChangeButton} needs=${{ cluster: 'ALTER' }} reason=${reason} onClick=${() => setDialog({ what: 'rule' })}>Create ACL<//>
      <${ChangeButton} needs=${{ cluster: 'ALTER' }} class="primary" reason=${reason} onClick=${() => setDialog({ what: 'rights' })}><${Icon} name="plus" />Grant permissions<//>`)}
    ${off ? html`<${NotControlled} />` : html`
      <div class="bar">
        <${SearchBox} label="Search by principal or resource" value=${search} onSearch=${(text) => setQuery({ search: text })} />
        ${who && chip(`Principal: ${whoName(who)}`, { who: '' })}
        ${type && chip(`Resource: ${name ? `${kindName(type)} ${name}` : `any ${kindName(type)}`}`, { type: '', name: '' })}
        ${filtered && pages.total > 1 && html`<${ChangeButton} needs=${{ cluster: 'ALTER' }} class="danger push" onClick=${() => setDialog({ what: 'remove', filter, title: 'Delete matching ACLs' })}>Delete all ${pages.total}<//>`}
      </div>
      <${LongList} label="ACLs" what="Loading ACLs" pages=${pages} rowKey=${(rule) => JSON.stringify(exactly(rule))}
        columns=${columns((rule) => setDialog({ what: 'remove', filter: exactly(rule), title: 'Delete ACL' }), phone)}
        empty=${filtered
          ? html`<${Empty} title="No matching ACLs">${who ? `No matching ACL names ${whoName(who)}. Other ACLs, such as those for all users, may still apply. See Effective permissions.` : 'The search covers principal names and resource names.'}<//>`
          : html`<${Empty} title="No ACLs">Only super users have access. Grant permissions here, or with <code>millrace acl grant ann read topic orders</code>.<//>`} />`}
    ${dialog.what === 'rights' && html`<${RecipeDialog} who=${who} ...${shown} />`}
    ${dialog.what === 'rule' && html`<${AddRuleDialog} who=${who} ...${shown} />`}
    ${dialog.what === 'remove' && html`<${RemoveRulesDialog} title=${dialog.title} filter=${dialog.filter} ...${shown} />`}`;
}
