// The terminal: a tab for each machine, the screen, and on a phone the keys that phones lack.

import { effect, signal, useSignalEffect } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { openMenu } from '../panels/menu.tsx';
import { suggestions } from '../panels/suggestions.ts';
import { phone, terminal, theme } from '../state/preferences.ts';
import { prompts, readBy, use, used } from '../state/terminals.ts';
import { ghost, typeLine } from '../state/typing.ts';
import { askCompletion, tell } from '../state/worker-link.ts';
import { beside, end, machines, marks, now, speed } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { playOrPause } from '../timeline/controls.tsx';
import { complete, type Draft, empty, keysOf, type as typeKey } from './line-editor.ts';
import type { Screen } from './screen.ts';

/** More machines than these have no tab until somebody goes to them. */
const mostTabs = 12;

const draft = signal<Draft>(empty);
/** How many lines back in the history the draft is. */
let back = 0;
let screen: Screen | undefined;

function write(next: Draft): void {
  draft.value = next;
}

/** Lines that were typed at the open terminal, newest first. */
function history(): readonly string[] {
  const lines = marks.value.happenings.flatMap((each) =>
    each.what === 'line' && each.machine === terminal.value && each.at <= now.value ? [each.line] : [],
  );
  return lines.filter((line, i) => line !== lines[i + 1]).reverse();
}

function recall(by: 1 | -1): void {
  const lines = history();
  back = Math.max(0, Math.min(lines.length, back + by));
  const text = back === 0 ? '' : (lines[back - 1] ?? '');
  write({ text, at: [...text].length });
}

async function completeDraft(): Promise<void> {
  const before = draft.value;
  const machine = terminal.value;
  const line = [...before.text].slice(0, before.at).join('');
  const found = await askCompletion(machine, line);
  if (draft.value !== before || terminal.value !== machine) return;
  const { draft: after, show } = complete(before, found);
  if (show.length > 0)
    screen?.print(`${prompts.value.get(machine) ?? ''}${before.text}\n${show.join('  ')}\n`, false);
  write(after);
}

/** Takes what was typed or pasted. */
export function typeKeys(data: string): void {
  for (const key of keysOf(data)) {
    const typed = typeKey(draft.value, key);
    switch (typed.what) {
      case 'draft':
        write(typed.draft);
        break;
      case 'enter':
        tell({ kind: 'line', machine: terminal.value, text: draft.value.text, clicked: false });
        back = 0;
        write(empty);
        break;
      case 'interrupt':
        tell({ kind: 'interrupt', machine: terminal.value });
        write(empty);
        break;
      case 'end':
        // Ends what a program reads.
        tell({ kind: 'line', machine: terminal.value, text: '^D', clicked: false });
        break;
      case 'complete':
        void completeDraft();
        break;
      case 'older':
        recall(1);
        break;
      case 'newer':
        recall(-1);
        break;
      case 'clear':
        screen?.clear();
        break;
    }
  }
}

/** Keys that the page uses. Esc leaves, and so does Tab where there is nothing to complete: nobody is caught in the terminal. */
function press(event: KeyboardEvent): boolean {
  if (event.key === 'Escape') document.getElementById(`at-${terminal.value}`)?.focus();
  else if (event.ctrlKey && event.key === 'm') toNextMachine();
  else if (event.key === 'Tab' && (event.shiftKey || draft.value.text === '')) return false;
  else return true;
  event.preventDefault();
  return false;
}

function toNextMachine(): void {
  if (machines.value.length > mostTabs) chooseMachine();
  else {
    const names = machines.value.map(({ name }) => name);
    go(names[(names.indexOf(terminal.value) + 1) % names.length] ?? terminal.value);
  }
}

function chooseMachine(): void {
  const opener = document.getElementById('another-machine');
  if (opener === null) return;
  openMenu(
    opener,
    texts.value.anotherMachine,
    machines.value.slice(0, 300).map(({ name }) => ({ what: name, choose: () => go(name) })),
  );
}

export function go(machine: string): void {
  use(machine);
  terminal.value = machine;
  focusTerminal();
}

export function focusTerminal(): void {
  screen?.focus();
}

export function Terminal(): JSX.Element {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = box.current;
    if (element === null) return;
    let stop = () => {};
    let isGone = false;
    void import('./screen.ts').then((module) => {
      if (!isGone)
        stop = show(
          new module.Screen(element, {
            keys: typeKeys,
            press,
            typedByClick: () => texts.value.typedByClick,
            columns: () => (phone.value ? 100 : 0),
          }),
          element,
        );
    });
    return () => {
      isGone = true;
      stop();
    };
  }, []);
  return (
    <section class="hands" aria-label={texts.value.terminal}>
      <Tabs />
      <div class="shell" id="shell" role="tabpanel" aria-labelledby={`at-${terminal.value}`}>
        <div class="screen" ref={box} />
      </div>
      {phone.value && <Thumbs />}
    </section>
  );
}

/** Keeps a screen as the page has it. @returns what ends that */
function show(opened: Screen, element: HTMLElement): () => void {
  screen = opened;
  const stops = [
    effect(() => {
      const machine = terminal.value;
      readBy({ machine, read: (text, all) => opened.print(text, all) });
      draft.value = empty;
      back = 0;
    }),
    effect(() => opened.show(prompts.value.get(terminal.value), draft.value, ghost.value)),
    effect(() => {
      theme.value;
      opened.fit();
    }),
  ];
  const observer = new ResizeObserver(() => opened.fit());
  observer.observe(element);
  return () => {
    readBy(undefined);
    observer.disconnect();
    for (const stop of stops) stop();
    opened.dispose();
    screen = undefined;
  };
}

function Tabs(): JSX.Element {
  const t = texts.value;
  const all = machines.value.map(({ name }) => name);
  const isMany = all.length > mostTabs;
  const names = isMany
    ? [...new Set([...used.value, terminal.value])].filter((name) => all.includes(name)).slice(-8)
    : all;
  useSignalEffect(() => {
    const first = machines.value[0]?.name;
    if (first !== undefined && !machines.value.some(({ name }) => name === terminal.value))
      terminal.value = first;
  });
  const move = (event: KeyboardEvent) => {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    const next =
      step === undefined ? undefined : names.at((names.indexOf(terminal.value) + step) % names.length);
    if (next !== undefined) {
      terminal.value = next;
      document.getElementById(`at-${next}`)?.focus();
    }
  };
  const runs = prompts.value.has(terminal.value) && prompts.value.get(terminal.value) === undefined;
  return (
    <div class="machines">
      <div class="tablist" role="tablist" aria-label={t.machines} onKeyDown={move}>
        {names.map((name) => (
          <button
            key={name}
            type="button"
            role="tab"
            id={`at-${name}`}
            aria-selected={name === terminal.value}
            aria-controls="shell"
            tabIndex={name === terminal.value ? 0 : -1}
            onClick={() => go(name)}
          >
            {name}
          </button>
        ))}
      </div>
      {isMany && (
        <button type="button" id="another-machine" aria-haspopup="menu" onClick={chooseMachine}>
          {t.anotherMachine} …
        </button>
      )}
      <span class="hint">
        {beside.value !== undefined ? (
          <>
            {t.linesGoTo} <b>A</b>
          </>
        ) : now.value < end.value ? (
          t.pastBranches
        ) : runs && speed.value === 0 ? (
          <button type="button" class="waits" onClick={playOrPause}>
            {t.waitsForTime}
          </button>
        ) : runs ? (
          <>
            <kbd>Ctrl C</kbd> {t.stopsWaiting}
          </>
        ) : (
          <>
            <kbd>Tab</kbd> {t.completes} <kbd>↑</kbd> {t.history}
          </>
        )}
      </span>
    </div>
  );
}

const thumbKeys: readonly (readonly [label: string, keys: string])[] = [
  ['Tab', '\t'],
  ['^C', '\u0003'],
  ['↑', '\u001b[A'],
  ['↓', '\u001b[B'],
  ['-', '-'],
  ['/', '/'],
  ['|', '|'],
  ['"', '"'],
];

/** Likely lines, and keys that phones lack. */
function Thumbs(): JSX.Element {
  return (
    <>
      <div class="lines">
        {[...suggestions.value.map(({ line }) => line), 'docker node ls', 'docker service ls'].map((line) => (
          <button key={line} type="button" onClick={() => typeLine(line)}>
            {line}
          </button>
        ))}
      </div>
      <div class="keys">
        {thumbKeys.map(([label, keys]) => (
          <button key={label} type="button" onClick={() => typeKeys(keys)}>
            {label}
          </button>
        ))}
      </div>
    </>
  );
}
