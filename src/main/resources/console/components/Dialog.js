import { useEffect, useId, useRef } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { Icon } from './Icon.js';

/**
 * A native modal dialog: it traps the focus, closes on Esc, and restores the focus when closed. It is open while it is rendered.
 * With `onSubmit` it is a form.
 */
export function Dialog({ title, onClose, onSubmit, footer, wide = false, children }) {
  const dialog = useRef(null);
  const id = useId();
  useEffect(() => {
    const shown = dialog.current;
    shown.showModal();
    return () => shown.close(); // Restores the focus, which removing the element alone does not.
  }, []);
  const content = html`
    <header><h2 id=${id}>${title}</h2>
      <button type="button" class="plain square" aria-label="Close" onClick=${onClose}><${Icon} name="close" /></button></header>
    <div class="inside">${children}</div>
    ${footer && html`<footer>${footer}</footer>`}`;
  const submit = (event) => {
    event.preventDefault();
    onSubmit();
  };
  return html`<dialog ref=${dialog} class=${wide ? 'wide' : ''} aria-labelledby=${id}
      onCancel=${(event) => { event.preventDefault(); onClose(); }}>
    ${onSubmit ? html`<form onSubmit=${submit}>${content}</form>` : content}
  </dialog>`;
}
