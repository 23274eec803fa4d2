// What-if questions. Each is computed as a new branch (an alternative run), and compared with the shown branch.

import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import type { Explanation } from '../../../../lab/explain/explanation.ts';
import type { TimelineEvent, Variation } from '../../protocol.ts';
import { compareWith } from '../state/comparison.ts';
import { notify } from '../state/notices.ts';
import { pace, prefersReducedMotion } from '../state/preferences.ts';
import { askWhatIf, tell } from '../state/worker-link.ts';
import { machines, marks, now, speed, swarm } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { crashWithout, effectsOf, type LineEvent, linesBefore } from '../timeline/line-effects.ts';
import type { Choice } from './menu.tsx';

export interface WhatIf {
  /** The text after "What if". */
  readonly question: string;
  /** The name of the new branch. */
  readonly name: string;
  /** The command that is added, changed or left out. */
  readonly line?: string;
  readonly isLeftOut?: boolean;
  readonly variation: Variation;
}

/** The what-if branch that is being computed. */
const pending = signal<{ readonly name: string } | undefined>(undefined);
/** Its progress, from 0 to 1. */
export const whatIfProgress = signal(0);

/** Computes the branch while time continues, then compares it. */
async function compute({ name, variation }: WhatIf): Promise<void> {
  if (pending.value !== undefined) return;
  const mine = { name };
  pending.value = mine;
  whatIfProgress.value = 0;
  const answer = await askWhatIf(name, variation);
  if (pending.value !== mine) return;
  pending.value = undefined;
  if ('refused' in answer) {
    notify({ what: 'refused', why: answer.refused });
    return;
  }
  compareWith(answer.branch);
  // Resume time, because a command that is typed now has no visible effect while time is paused.
  if (variation.kind === 'line' && speed.value === 0 && !prefersReducedMotion.value) {
    tell({ kind: 'speed', speed: pace.value });
  }
}

/**
 * Variations that leave out or change the command that was typed just before a moment.
 * @param machine prefers the command that has changed this machine, and undoes only that change if it can
 */
function lineVariations(at: number, machine: string | undefined): readonly WhatIf[] {
  const events = marks.value.timelineEvents;
  const isOfMachine = (effect: TimelineEvent): boolean => 'machine' in effect && effect.machine === machine;
  const lines = linesBefore(events, at);
  const line = lines.findLast((each) => effectsOf(events, each).some(isOfMachine)) ?? lines.at(-1);
  if (line === undefined) return [];
  const effects = effectsOf(events, line);
  const updated = effects.find((effect) => effect.what === 'updated');
  return [
    ...(updated?.what === 'updated' ? updateVariations(line, updated.service) : []),
    ...undoVariations(line, effects, effects.find(isOfMachine)),
  ];
}

/** The variation that replaces a typed line by `text`, or leaves it out. */
function insteadOf({ at, machine, line }: LineEvent, text?: string): Variation {
  return { kind: 'instead', at, machine, line, ...(text !== undefined && { text }) };
}

function updateVariations(typed: LineEvent, service: string): readonly WhatIf[] {
  const t = texts.value;
  const withFlag = ([question, name]: readonly [string, string], flag: string): readonly WhatIf[] => {
    const text = typed.line.replace(/\bdocker service update\b/, `$& ${flag}`);
    if (text === typed.line || typed.line.includes(flag.split(' ')[0] ?? '')) return [];
    const line = text.slice(text.indexOf('docker service update'));
    return [{ question, name, line, variation: insteadOf(typed, text) }];
  };
  return [
    ...withFlag(t.waitsBetween(service), '--update-delay 6s'),
    ...withFlag(t.goesBack(service), '--update-failure-action rollback'),
  ];
}

/**
 * The what-if that undoes a typed line. Its question names one effect only if the variation undoes no other.
 * @param chosen the effect on the machine that the user asks about
 */
function undoVariations(
  typed: LineEvent,
  effects: readonly TimelineEvent[],
  chosen: TimelineEvent | undefined,
): readonly WhatIf[] {
  const t = texts.value;
  if (chosen?.what === 'power-lost') {
    const line = crashWithout(typed.line, effects, chosen.machine);
    const [question, name] = t.keepsPower(chosen.machine);
    if (line !== undefined) return [{ question, name, line, variation: insteadOf(typed, line) }];
  }
  const undone = effects.map((effect) => t.undone(effect)).find((text) => text !== undefined);
  if (undone === undefined) return [];
  const [question, name] = effects.length === 1 ? undone : t.withoutLine(typed.line);
  return [{ question, name, line: typed.line, isLeftOut: true, variation: insteadOf(typed) }];
}

function moreManagers(): readonly WhatIf[] {
  const count = swarm.value?.managers.length ?? 0;
  const more = count < 3 ? 3 : count < 5 ? 5 : 7;
  if (count === 0 || count >= more) return [];
  const [question, name] = texts.value.moreManagers(more);
  return [{ question, name, variation: { kind: 'managers', managers: more } }];
}

function typedNow([question, name]: readonly [string, string], machine: string, line: string): WhatIf {
  return { question, name, line, variation: { kind: 'line', machine, text: line } };
}

/** What-ifs for a machine: a crash or restart now, and undoing its last fault. */
export function whatIfsOfMachine(name: string): readonly WhatIf[] {
  const t = texts.value;
  const machine = machines.value.find((each) => each.name === name);
  if (machine === undefined) return [];
  const { truth, role } = machine;
  const lastFault = marks.value.timelineEvents.findLast(
    (each) =>
      (each.what === 'power-lost' || each.what === 'cut-off') &&
      each.machine === name &&
      each.at <= now.value,
  );
  const terminal = machines.value.find((each) => each.truth === 'on' && each.name !== name)?.name ?? name;
  return [
    ...(truth === 'on' ? [typedNow(t.losesPower(name), terminal, `lab crash ${name}`)] : []),
    ...(truth === 'off' ? [typedNow(t.comesBack(name), terminal, `lab restart ${name}`)] : []),
    ...(truth !== 'on' && lastFault !== undefined ? lineVariations(lastFault.at, name) : []),
    ...(role === 'manager' ? moreManagers() : []),
  ];
}

/** What-ifs for an explanation, starting with its root causes. */
export function whatIfsOf({ subject, chain }: Explanation, task: string | undefined): readonly WhatIf[] {
  const roots = chain.filter(({ root }) => root === 'command' || root === 'fault');
  const place = machines.value.find(
    ({ name, tasks }) => name === subject || tasks.some(({ id }) => id === task),
  );
  const isOfManagers = /^(?:leader|election)/.test(subject);
  const all = [
    ...roots.flatMap(({ at }) => lineVariations(at, place?.name)),
    ...(place === undefined ? [] : whatIfsOfMachine(place.name)),
    ...(isOfManagers ? moreManagers() : []),
  ];
  return all.filter(({ name }, i) => all.findIndex((each) => each.name === name) === i).slice(0, maxWhatIfs);
}

const maxWhatIfs = 4;

/** What-ifs as menu entries. */
export function choicesOf(whatIfs: readonly WhatIf[]): readonly Choice[] {
  const t = texts.value;
  return whatIfs.map((whatIf) => ({
    what: `${t.whatIf} ${whatIf.question}`,
    more: t.whatIfMore,
    choose: () => void compute(whatIf),
  }));
}

function stop(): void {
  pending.value = undefined;
  tell({ kind: 'cancel-what-if' });
}

/** The progress of a what-if branch, with a button to cancel it. */
export function WhatIfProgress(): JSX.Element | null {
  const t = texts.value;
  if (pending.value === undefined) return null;
  return (
    <div class="notice imagining">
      <div role="status">
        <b>{pending.value.name}</b>
        <p>{t.computingWhatIf}</p>
      </div>
      <button type="button" class="button second" onClick={stop}>
        {t.cancelWhatIf}
      </button>
      <progress aria-label={t.computingWhatIf} value={whatIfProgress.value} />
    </div>
  );
}

export function WhatIfs({ whatIfs }: { readonly whatIfs: readonly WhatIf[] }): JSX.Element | null {
  const t = texts.value;
  if (whatIfs.length === 0) return null;
  return (
    <div class="stack tight">
      <h3 class="label">{t.whatIf}</h3>
      <div>
        {whatIfs.map((whatIf) => (
          <button key={whatIf.name} type="button" class="try" onClick={() => void compute(whatIf)}>
            <b>{whatIf.question}</b>
            {whatIf.line !== undefined && (
              <code>{whatIf.isLeftOut === true ? <s>{whatIf.line}</s> : whatIf.line}</code>
            )}
          </button>
        ))}
      </div>
    </div>
  );
}
