// Form fields: a label, the input, and a hint or validation error below it.
import { useEffect, useId, useRef } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';

/** The validation error for a number field; empty if the value is valid. */
function numberComplaint({ value = '', min, max, step }) {
  const typed = String(value).trim();
  const number = Number(typed);
  if (typed === '' || ((step === 'any' ? Number.isFinite(number) : Number.isInteger(number)) && number >= (min ?? -Infinity) && number <= (max ?? Infinity))) return '';
  const bounds = max !== undefined ? ` between ${min ?? 0} and ${max}` : min !== undefined ? ` of at least ${min}` : '';
  return `Enter a ${step === 'any' ? '' : 'whole '}number${bounds}.`;
}

/**
 * kind: text | number | password | select | area. options of a select: [value, label]. onInput gets the text.
 *
 * Numbers use a text input: a number input silently drops other characters, so 1MB would become 1.
 */
export function Field({ label, hint, wrong: said, kind = 'text', options, class: name = '', onInput, ...rest }) {
  const id = useId();
  const input = useRef(null);
  const wrong = said || (kind === 'number' ? numberComplaint(rest) : '');
  const below = wrong || hint;
  useEffect(() => { // Blocks form submission while the value is invalid.
    if (kind === 'number') input.current.setCustomValidity(wrong || '');
  }, [kind, wrong]);
  const attributes = {
    id,
    'aria-describedby': below ? `${id}-note` : undefined,
    'aria-invalid': wrong ? 'true' : undefined,
    autocomplete: 'off',
    spellcheck: false,
    // WebDriver fires "input" before the option is selected and "change" after it. For a user, both fire together.
    [kind === 'select' ? 'onChange' : 'onInput']: (event) => onInput(event.currentTarget.value),
    ...rest,
  };
  return html`<div class="field ${name}">
    <label for=${id}>${label}</label>
    ${kind === 'select' && html`<select ...${attributes}>${options.map(([value, text]) => html`<option key=${value} value=${value}>${text}</option>`)}</select>`}
    ${kind === 'area' && html`<textarea ...${attributes} />`}
    ${kind === 'number' && html`<input ref=${input} type="text" inputmode=${rest.min === undefined ? undefined : 'numeric'} ...${attributes} />`}
    ${['text', 'password'].includes(kind) && html`<input type=${kind} ...${attributes} />`}
    ${below && html`<small id="${id}-note" class=${wrong ? 'wrong' : ''}>${below}</small>`}
  </div>`;
}
