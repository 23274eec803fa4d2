// A Swarm term that shows its definition on hover, keyboard focus or tap.

import { signal } from '@preact/signals';
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { TermName } from '../../../../lab/explain/catalogue/en/glossary.ts';
import { texts } from '../texts/texts.ts';

const shown = signal<{ readonly of: TermName; readonly anchor: HTMLElement } | undefined>(undefined);

/** `<Term of="quorum">2 needed</Term>`. It renders a button, so do not put it inside another one. */
export function Term({
  of,
  children,
}: {
  readonly of: TermName;
  readonly children: ComponentChildren;
}): JSX.Element {
  const button = useRef<HTMLButtonElement>(null);
  const show = () => {
    if (button.current !== null) shown.value = { of, anchor: button.current };
  };
  const hide = () => {
    if (shown.value?.anchor.isConnected === false || shown.value?.anchor === button.current)
      shown.value = undefined;
  };
  useEffect(() => hide, []);
  return (
    <button
      ref={button}
      type="button"
      class="defined"
      aria-description={texts.value.glossary[of][1]}
      onMouseEnter={show}
      onMouseLeave={hide}
      onFocus={show}
      onBlur={hide}
      onClick={show}
      onKeyDown={({ key }) => key === 'Escape' && hide()}
    >
      {children}
    </button>
  );
}

/** The definition of the active term. It is drawn above the page, so that no scrolling panel clips it. */
export function Definition(): JSX.Element | null {
  const box = useRef<HTMLDivElement>(null);
  const active = shown.value;
  useLayoutEffect(() => {
    if (active === undefined || box.current === null) return;
    const { left, top, bottom } = active.anchor.getBoundingClientRect();
    const { offsetWidth, offsetHeight, style } = box.current;
    style.left = `${Math.max(8, Math.min(left, innerWidth - offsetWidth - 8))}px`;
    style.top = `${bottom + offsetHeight + 14 > innerHeight ? top - offsetHeight - 6 : bottom + 6}px`;
  }, [active]);
  if (active === undefined) return null;
  const [name, definition] = texts.value.glossary[active.of];
  // Screen readers get the definition from the term's `aria-description`.
  return (
    <div ref={box} class="definition" aria-hidden="true">
      <b>{name}</b>
      {definition}
    </div>
  );
}
