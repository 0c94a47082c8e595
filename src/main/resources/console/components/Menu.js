import { useEffect, useRef, useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { useReadOnly } from '../lib/live.js';
import { useLack } from '../lib/rights.js';
import { Icon } from './Icon.js';

const WIDEST_PX = 400;
const LOWEST_PX = 220;
const GAP_PX = 4;

/** Positions the popup above or below its button, on the side with enough space. It is fixed so that no list clips it. */
function placed(button) {
  const { top, bottom, left, right } = button.getBoundingClientRect();
  const below = innerHeight - bottom > LOWEST_PX || top < LOWEST_PX;
  return {
    ...(below ? { top: `${bottom + GAP_PX}px` } : { bottom: `${innerHeight - top + GAP_PX}px` }),
    ...(right < WIDEST_PX && innerWidth - left > right ? { left: `${Math.max(GAP_PX, left)}px` } : { right: `${innerWidth - right}px` }),
    maxHeight: `${(below ? innerHeight - bottom : top) - 4 * GAP_PX}px`,
  };
}

/**
 * A button with a popup, which closes on Escape, on a click or scroll outside it, or when `children(close)` calls `close`. Like a
 * ChangeButton, it is disabled and shows the reason if the user lacks the permission that it `needs`.
 */
export function Menu({ label, icon, title, name = '', needs, children, ...rest }) {
  const [place, setPlace] = useState(null);
  const box = useRef(null);
  const readOnly = useReadOnly();
  const lack = useLack(needs);
  const why = needs ? readOnly || lack : '';
  const close = () => setPlace(null);
  /** Focuses the button after a selection, so that a dialog opened from the menu returns the focus to it. */
  const done = () => {
    close();
    box.current.querySelector('button').focus();
  };
  useEffect(() => {
    if (!place) return undefined;
    const away = (event) => !box.current.contains(event.target) && close();
    const leave = (event) => {
      if (event.key !== 'Escape') return;
      event.preventDefault();
      event.stopPropagation();
      done();
    };
    const listen = (change) => {
      change('pointerdown', away, true);
      change('scroll', away, true);
      change('resize', close);
      change('keydown', leave, true);
    };
    listen(addEventListener);
    return () => listen(removeEventListener);
  }, [place]);
  return html`<span class="menu ${name}" ref=${box}>
    <button type="button" aria-expanded=${place ? 'true' : 'false'} title=${why || title} aria-disabled=${why ? 'true' : undefined} onClick=${(event) => !why && setPlace(place ? null : placed(event.currentTarget))} ...${rest}>
      ${icon && html`<${Icon} name=${icon} />`}${label}<${Icon} name="down" size="12" />${why && html`<span class="only-for-readers"> (${why})</span>`}</button>
    ${place && html`<div class="sheet" style=${place}>${children(done)}</div>`}
  </span>`;
}
