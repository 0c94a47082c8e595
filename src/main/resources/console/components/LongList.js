import { html } from '../lib/html.js';
import { Failed, Loading, Problem } from './states.js';
import { VirtualTable } from './Table.js';

/** A paged list with its loading and error states. `empty` is shown if there are no rows. */
export function LongList({ pages, empty, what, ...table }) {
  if (pages.total === undefined) return pages.error ? html`<${Failed} error=${pages.error} retry=${pages.reload} />` : html`<${Loading} what=${what} />`;
  return html`${pages.error && html`<${Problem} error=${pages.error} />`}
    ${pages.total === 0 ? empty : html`<${VirtualTable} pages=${pages} ...${table} />`}`;
}
