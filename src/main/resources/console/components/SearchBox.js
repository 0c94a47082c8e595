import { useEffect, useRef, useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { useKey } from '../lib/keys.js';
import { Icon } from './Icon.js';
import { focusRow } from './Table.js';

const PAUSE_MS = 180;

/** A debounced search field. `/` focuses it, and the down arrow moves the focus to the list below it. */
export function SearchBox({ label, value, onSearch }) {
  const input = useRef(null);
  const [text, setText] = useState(value ?? '');
  const told = useRef(value ?? '');
  useKey('/', label, () => input.current.select());
  useEffect(() => {
    if ((value ?? '') !== told.current) {
      told.current = value ?? '';
      setText(told.current);
    }
  }, [value]);
  const tell = () => {
    if (text === told.current) return;
    told.current = text;
    onSearch(text);
  };
  useEffect(() => {
    if (text === told.current) return undefined;
    const timer = setTimeout(tell, PAUSE_MS);
    return () => clearTimeout(timer);
  }, [text]);
  const toList = (event) => {
    if (event.key !== 'ArrowDown' && event.key !== 'Enter') return;
    event.preventDefault();
    tell();
    const boxes = [...document.querySelectorAll('.table-box')];
    const below = boxes.find((box) => input.current.compareDocumentPosition(box) & Node.DOCUMENT_POSITION_FOLLOWING);
    below?.focus({ preventScroll: true });
    if (below) focusRow(below, 0);
  };
  return html`<span class="search">
    <${Icon} name="search" size="14" />
    <input ref=${input} type="text" inputmode="search" aria-label=${label} placeholder=${label} value=${text} autocomplete="off"
      spellcheck=${false} onInput=${(event) => setText(event.currentTarget.value)} onKeyDown=${toList} />
    <kbd aria-hidden="true">/</kbd>
  </span>`;
}
