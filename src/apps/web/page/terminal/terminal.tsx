// The terminal: a tab for each machine, the screen, and extra keys on a phone.

import { effect, untracked } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { suggestions } from '../panels/suggestions.ts';
import { lessonView } from '../state/lesson.ts';
import { phone, terminal, theme } from '../state/preferences.ts';
import { attach, isIdle, prompts } from '../state/terminals.ts';
import { previewedLine, typeLine } from '../state/typing.ts';
import { texts } from '../texts/texts.ts';
import { clearDraft, draft, onKeyDown, outage, screen, typeKeys } from './input.ts';
import type { Screen } from './screen.ts';
import { Divider } from './size.tsx';
import { Tabs } from './tabs.tsx';

/** On a phone, tables keep this many columns and scroll sideways. */
const phoneColumns = 140;

export function Terminal(): JSX.Element {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = box.current;
    if (element === null) return;
    let disconnect = () => {};
    let isUnmounted = false;
    void import('./screen.ts').then(({ Screen }) => {
      if (isUnmounted) return;
      const opened = new Screen(element, {
        onData: typeKeys,
        onKeyDown,
        clickLabel,
        minColumns: phone.value ? phoneColumns : 0,
      });
      disconnect = connect(opened, element);
    });
    return () => {
      isUnmounted = true;
      disconnect();
    };
  }, []);
  return (
    <section class="hands" aria-label={texts.value.terminal}>
      {!phone.value && <Divider />}
      <Tabs />
      <div class="shell" id="shell" role="tabpanel" aria-labelledby={`at-${terminal.value}`}>
        <div class="screen" ref={box} />
      </div>
      {phone.value && <TouchKeys />}
    </section>
  );
}

function clickLabel(): string {
  if (phone.peek()) return '';
  return lessonView.peek() === undefined ? texts.peek().typedByClick : texts.peek().typedForYou;
}

/** Keeps a screen in step with the page's state. @returns a function that stops this and disposes of the screen */
function connect(opened: Screen, element: HTMLElement): () => void {
  screen.value = opened;
  const showOutput = () => attach({ machine: terminal.value, print: (text, all) => opened.print(text, all) });
  const stops = [
    effect(() => {
      showOutput();
      untracked(clearDraft);
    }),
    effect(() => {
      const t = texts.value;
      const { state, instead } = (isIdle(terminal.value) && outage.value) || {};
      const advice = instead === undefined ? '' : t.useInstead(instead);
      opened.show({
        warning: state === undefined ? '' : `(${t.outages[state]}) `,
        prompt: prompts.value.get(terminal.value),
        draft: draft.value,
        placeholder: previewedLine.value || (state === 'stopped' ? t.startsDocker : advice),
      });
    }),
    effect(() => {
      // Clear the preview when the suggestions change: one that disappears under the pointer gets no leave event.
      suggestions.value;
      previewedLine.value = '';
    }),
    effect(() => opened.setInputLabel(texts.value.terminalInput)),
    effect(() => {
      theme.value;
      opened.applyTheme();
    }),
  ];
  const observer = new ResizeObserver(() => {
    if (opened.fit()) showOutput();
  });
  observer.observe(element);
  return () => {
    attach(undefined);
    observer.disconnect();
    for (const stop of stops) stop();
    opened.dispose();
    screen.value = undefined;
  };
}

const readOnlyCommands = ['docker node ls', 'docker service ls', 'docker ps', 'help'];

const touchKeys: readonly (readonly [label: string, keys: string])[] = [
  ['Tab', '\t'],
  ['^C', '\u0003'],
  ['↑', '\u001b[A'],
  ['↓', '\u001b[B'],
  ['-', '-'],
  ['/', '/'],
  ['|', '|'],
  ['"', '"'],
];

/** Likely commands, and keys that phone keyboards lack. */
function TouchKeys(): JSX.Element {
  const commands = [
    // `docker ps` is about the machine of the open terminal.
    ...readOnlyCommands.map((line) => ({ line, at: line === 'docker ps' ? terminal.value : undefined })),
    ...suggestions.value.filter(({ line }) => !readOnlyCommands.includes(line)),
  ];
  return (
    <>
      <div class="lines">
        {commands.map(({ line, at }) => (
          <button key={`${at} ${line}`} type="button" onClick={() => typeLine(line, at)}>
            {line}
          </button>
        ))}
      </div>
      <div class="keys">
        {touchKeys.map(([label, keys]) => (
          <button key={label} type="button" onClick={() => typeKeys(keys)}>
            {label}
          </button>
        ))}
      </div>
    </>
  );
}
