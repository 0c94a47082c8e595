import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get } from '../lib/api.js';
import { usePages } from '../lib/load.js';
import { useNoSchemas } from '../lib/rights.js';
import { Link, navigate, useQuery } from '../lib/router.js';
import { count, plural } from '../lib/format.js';
import { Icon } from '../components/Icon.js';
import { Page } from '../components/Page.js';
import { SearchBox } from '../components/SearchBox.js';
import { VirtualTable } from '../components/Table.js';
import { Badge, ChangeButton, PageHead } from '../components/parts.js';
import { Empty, Failed, Loading, Problem } from '../components/states.js';
import { RegisterDialog } from './subject-changes.js';

const PAGE_SIZE = 100;

export const subjectHref = (subject) => `/console/subjects/${encodeURIComponent(subject)}`;

const COLUMNS = [
  { key: 'subject', title: 'Subject', cell: ({ subject }) => html`<${Link} href=${subjectHref(subject)}>${subject}<//>` },
  { key: 'state', title: 'State', width: '110px', cell: ({ deleted }) => (deleted ? html`<${Badge}>deleted<//>` : html`<span class="quiet">active</span>`) },
  { key: 'versions', title: 'Versions', number: true, width: '100px', cell: ({ versions }) => count(versions) },
  { key: 'latest', title: 'Latest', number: true, width: '90px', cell: ({ version }) => version },
  { key: 'id', title: 'ID', number: true, width: '90px', cell: ({ id }) => id },
  { key: 'type', title: 'Type', width: '110px', cell: ({ type }) => type },
  { key: 'compatibility', title: 'Compatibility', width: '210px', cell: ({ compatibility }) => compatibility },
];

/** All subjects of the schema registry. The broker searches and pages the list. */
export default function SubjectsPage() {
  const [{ search = '', deleted = '' }, setQuery] = useQuery();
  const [registering, setRegistering] = useState(false);
  const noSchemas = useNoSchemas();
  const ask = async (page, signal) => {
    const found = await get('/admin/subjects', { search, deleted, page, page_size: PAGE_SIZE }, signal);
    return { total: found.total, rows: found.subjects };
  };
  const pages = usePages(ask, [search, deleted], { pageSize: PAGE_SIZE, everyMs: 5_000 });
  const about = pages.total === undefined ? ' ' : plural(pages.total, 'subject') + (search ? ` matching “${search}”` : '');
  return html`<${Page} fills>
    <${PageHead} title="Schemas" about=${about}>
      <${ChangeButton} class="primary" reason=${noSchemas} onClick=${() => setRegistering(true)}><${Icon} name="plus" />Register schema<//>
    <//>
    <div class="bar">
      <${SearchBox} label="Search subjects" value=${search} onSearch=${(text) => setQuery({ search: text })} />
      <label class="check"><input type="checkbox" checked=${deleted === 'true'} onChange=${(event) => setQuery({ deleted: event.currentTarget.checked && 'true' })} />Show deleted subjects</label>
    </div>
    ${pages.error && pages.total !== undefined && html`<${Problem} error=${pages.error} />`}
    <${List} pages=${pages} search=${search} />
    ${registering && html`<${RegisterDialog} onClose=${() => setRegistering(false)} onDone=${(subject) => navigate(subjectHref(subject))} />`}
  <//>`;
}

function List({ pages, search }) {
  if (pages.total === undefined) return pages.error ? html`<${Failed} error=${pages.error} retry=${pages.reload} />` : html`<${Loading} />`;
  if (pages.total === 0) {
    return search
      ? html`<${Empty} title="No matching subjects" />`
      : html`<${Empty} title="No schemas">Avro, Protobuf and JSON Schema serializers register their schemas here. Set their schema.registry.url to the HTTP address of this broker.<//>`;
  }
  return html`<${VirtualTable} label="Subjects" columns=${COLUMNS} pages=${pages} rowKey=${({ subject }) => subject} />`;
}
