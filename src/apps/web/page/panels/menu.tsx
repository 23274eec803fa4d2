// A popup menu beside the clicked element. An entry types a command or runs a callback.

import { computed, signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { other } from '../state/comparison.ts';
import { previewedLine, typeLine } from '../state/typing.ts';
import { shown } from '../state/world.ts';
import type { Action } from './actions.ts';

export interface Choice {
  readonly what: string;
  /** A second line. */
  readonly more?: string;
  readonly choose: () => void;
}

interface Menu {
  readonly opener: HTMLElement;
  readonly title: string;
  /** Is called again when a signal that it reads has changed, so that the entries follow the moment that is shown. */
  readonly entries: () => readonly (Action | Choice)[];
}

const menu = signal<Menu | undefined>(undefined);

export function openMenu(opener: HTMLElement, title: string, entries: Menu['entries']): void {
  menu.value = menu.value?.opener === opener ? undefined : { opener, title, entries };
}

export interface MenuOpener {
  readonly 'aria-haspopup': 'menu';
  readonly onClick: (event: { readonly currentTarget: HTMLElement }) => void;
}

/** The attributes of a button that opens a menu. */
export function menuOpener(title: string, entries: Menu['entries']): MenuOpener {
  return { 'aria-haspopup': 'menu', onClick: (event) => openMenu(event.currentTarget, title, entries) };
}

function closeMenu(): void {
  const { opener } = menu.value ?? {};
  menu.value = undefined;
  previewedLine.value = '';
  opener?.focus();
}

// A menu belongs to the branches for which it was opened.
computed(() => `${shown.value} ${other.value}`).subscribe(closeMenu);

export function MenuLayer(): JSX.Element | null {
  return menu.value === undefined ? null : <OpenMenu key={menu.value.title} menu={menu.value} />;
}

function OpenMenu({ menu: { opener, title, entries: entriesNow } }: { readonly menu: Menu }): JSX.Element {
  const entries = entriesNow();
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = box.current;
    if (element === null) return;
    const at = opener.getBoundingClientRect();
    const { width, height } = element.getBoundingClientRect();
    element.style.left = `${Math.max(8, Math.min(at.left, innerWidth - width - 8))}px`;
    element.style.top = `${at.bottom + 6 + height > innerHeight ? Math.max(8, at.top - height - 6) : at.bottom + 6}px`;
  }, [opener, entries.length]);
  useLayoutEffect(() => {
    if (entries.length === 0) closeMenu();
    // The entry that had the focus can be gone.
    else if (!box.current?.contains(document.activeElement)) box.current?.querySelector('button')?.focus();
  });
  useEffect(() => {
    const outside = (event: PointerEvent) => {
      const { target } = event;
      if (target instanceof Node && !box.current?.contains(target) && !opener.contains(target)) closeMenu();
    };
    addEventListener('pointerdown', outside);
    return () => removeEventListener('pointerdown', outside);
  }, [opener]);
  const move = (event: KeyboardEvent) => {
    const buttons = [...(box.current?.querySelectorAll('button') ?? [])];
    const here = buttons.findIndex((button) => button.matches(':focus'));
    const to = { ArrowDown: here + 1, ArrowUp: here - 1, Home: 0, End: -1 }[event.key];
    if (event.key === 'Escape' || event.key === 'Tab') closeMenu();
    else if (to !== undefined) buttons.at(to % buttons.length)?.focus();
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <div ref={box} class="menu layer" role="menu" aria-label={title} tabIndex={-1} onKeyDown={move}>
      {entries.map((entry) =>
        'line' in entry ? (
          <ActionButton key={entry.line} action={entry} role="menuitem" />
        ) : (
          <button
            key={entry.what}
            type="button"
            role="menuitem"
            class="try"
            onClick={() => {
              closeMenu();
              entry.choose();
            }}
          >
            <b>{entry.what}</b>
            {entry.more !== undefined && <span class="soft">{entry.more}</span>}
          </button>
        ),
      )}
    </div>
  );
}

/** An action with its command. Hovering previews the command at the prompt, and a click types it. */
export function ActionButton({
  action,
  role,
}: {
  readonly action: Action;
  readonly role?: 'menuitem';
}): JSX.Element {
  const point = () => {
    previewedLine.value = action.isBeside ? '' : action.line;
  };
  const leave = () => {
    previewedLine.value = '';
  };
  return (
    <button
      type="button"
      role={role}
      class={`try ${action.breaks === true && role !== undefined ? 'danger' : ''}`}
      title={action.line}
      onPointerEnter={point}
      onPointerLeave={leave}
      onFocus={point}
      onBlur={leave}
      onClick={() => {
        if (role !== undefined) closeMenu();
        typeLine(action.line, action.at, action.isBeside);
      }}
    >
      <b>{action.what}</b>
      <code>{action.line}</code>
    </button>
  );
}
