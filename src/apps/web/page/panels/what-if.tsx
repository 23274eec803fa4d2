// What-if questions. Each is computed as a new branch and compared with the shown one.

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
import { second } from '../timeline/format-time.ts';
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
  // A command typed now has a visible effect only if time runs.
  if (variation.kind === 'line' && speed.value === 0 && !prefersReducedMotion.value) {
    tell({ kind: 'speed', speed: pace.value });
  }
}

type Line = Extract<TimelineEvent, { readonly what: 'line' }>;

/** The command typed just before a moment, and its effect. */
function lineBefore(
  at: number,
): { readonly line: Line; readonly did: TimelineEvent | undefined } | undefined {
  const all = marks.value.timelineEvents;
  const i = all.findLastIndex((each) => each.what === 'line' && each.at <= at && at - each.at < second);
  const line = all[i];
  if (line?.what !== 'line') return undefined;
  const did = all.slice(i + 1).find(({ what }) => what !== 'line');
  return { line, did: did !== undefined && did.at - line.at < second ? did : undefined };
}

/** Variations that leave out or change a typed command. */
function otherLines(at: number): readonly WhatIf[] {
  const t = texts.value;
  const { line, did } = lineBefore(at) ?? {};
  if (line === undefined || did === undefined) return [];
  const typed = { kind: 'instead', at: line.at, machine: line.machine, line: line.line } as const;
  const instead = ([question, name]: readonly [string, string], flag: string): readonly WhatIf[] => {
    const text = line.line.replace(/\bdocker service update\b/, `$& ${flag}`);
    return text === line.line || line.line.includes(flag.split(' ')[0] ?? '')
      ? []
      : [
          {
            question,
            name,
            line: text.slice(text.indexOf('docker service update')),
            variation: { ...typed, text },
          },
        ];
  };
  const undone = t.undone(did);
  return [
    ...(did.what === 'updated'
      ? [
          ...instead(t.waitsBetween(did.service), '--update-delay 6s'),
          ...instead(t.goesBack(did.service), '--update-failure-action rollback'),
        ]
      : []),
    ...(undone === undefined
      ? []
      : [{ question: undone[0], name: undone[1], line: line.line, isLeftOut: true, variation: typed }]),
  ];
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
    ...(truth !== 'on' && lastFault !== undefined ? otherLines(lastFault.at) : []),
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
    ...roots.flatMap(({ at }) => otherLines(at)),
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
