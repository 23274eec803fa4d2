// The bar above the terminal: a tab for each machine, a hint, and the maximise button.

import { useSignalEffect } from '@preact/signals';
import type { JSX } from 'preact';
import { isDaemonDown } from '../../../../lab/observe/view-model/view-model.ts';
import { isCauseHidden, lessonView } from '../state/lesson.ts';
import { phone, terminal } from '../state/preferences.ts';
import { prompts, usedMachines } from '../state/terminals.ts';
import { beside, end, machines, now, speed } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { playOrPause } from '../timeline/controls.tsx';
import { chooseMachine, maxTabs, openTerminal, outage } from './input.ts';
import { MaximiseButton } from './size.tsx';

export function Tabs(): JSX.Element {
  const t = texts.value;
  const isMany = machines.value.length > maxTabs;
  const recent = [...new Set([...usedMachines.value, terminal.value])].slice(-8);
  const tabs = machines.value.filter(({ name }) => !isMany || recent.includes(name));
  useSignalEffect(() => {
    const first = machines.value[0]?.name;
    if (first !== undefined && !machines.value.some(({ name }) => name === terminal.value))
      terminal.value = first;
  });
  const move = (event: KeyboardEvent) => {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    const index = tabs.findIndex(({ name }) => name === terminal.value);
    const next = step === undefined ? undefined : tabs.at((index + step) % tabs.length);
    if (next === undefined) return;
    terminal.value = next.name;
    document.getElementById(`at-${next.name}`)?.focus();
  };
  return (
    <div class="machines">
      <div class="tablist" role="tablist" aria-label={t.terminals} onKeyDown={move}>
        {tabs.map(({ name, truth }) => {
          const state = isDaemonDown(truth) && !isCauseHidden.value ? t.outages[truth] : undefined;
          return (
            <button
              key={name}
              type="button"
              role="tab"
              id={`at-${name}`}
              class={state === undefined ? '' : 'dead'}
              aria-label={state === undefined ? undefined : `${name} (${state})`}
              aria-selected={name === terminal.value}
              aria-controls="shell"
              tabIndex={name === terminal.value ? 0 : -1}
              onClick={() => openTerminal(name)}
            >
              {name}
            </button>
          );
        })}
      </div>
      {isMany && (
        <button type="button" id="another-machine" aria-haspopup="menu" onClick={chooseMachine}>
          {t.anotherMachine} …
        </button>
      )}
      <span class="hint">
        <Hint />
      </span>
      {!phone.value && <MaximiseButton />}
    </div>
  );
}

function Hint(): JSX.Element {
  const t = texts.value;
  const isBusy = prompts.value.has(terminal.value) && prompts.value.get(terminal.value) === undefined;
  const instead = outage.value?.instead;
  if (isBusy && speed.value === 0) {
    return (
      <button type="button" class="waits" onClick={playOrPause}>
        {t.waitsForTime}
      </button>
    );
  }
  if (instead !== undefined) {
    return (
      <button type="button" class="waits" onClick={() => openTerminal(instead)}>
        {t.switchTo(instead)}
      </button>
    );
  }
  if (beside.value !== undefined)
    return (
      <span>
        {t.linesGoTo} <b>A</b>
      </span>
    );
  // At the moment that proves a lesson's answer, commands run in the present.
  if (now.value < end.value && now.value !== lessonView.value?.state.grade?.at)
    return <span>{t.pastBranches}</span>;
  if (isBusy)
    return (
      <span>
        <kbd>Ctrl C</kbd> {t.stopsWaiting}
      </span>
    );
  return (
    <span>
      <kbd>help</kbd> {t.listsCommands} <kbd>Tab</kbd> {t.completes} <kbd>↑</kbd> {t.history}
    </span>
  );
}
