// Other futures, or pasts: each is played in a branch of its own, and shown beside the one that is there.

import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import type { Explanation } from '../../../explain/explanation.ts';
import type { Happening, Otherwise } from '../../protocol.ts';
import { compareWith } from '../state/comparison.ts';
import { notify } from '../state/notices.ts';
import { calm, pace } from '../state/preferences.ts';
import { askWhatIf, tell } from '../state/worker-link.ts';
import { machines, marks, speed, swarm } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { second } from '../timeline/format-time.ts';
import type { Choice } from './menu.tsx';

export interface WhatIf {
  /** What stands after "What if". */
  readonly question: string;
  /** Of the branch. */
  readonly name: string;
  /** The line that is typed, or that is not. */
  readonly line?: string;
  readonly isLeftOut?: boolean;
  readonly otherwise: Otherwise;
}

/** What is being played. */
const imagined = signal<{ readonly name: string } | undefined>(undefined);
/** How much of it has been, from 0 to 1. */
const played = signal(0);

export function takeImagined(part: number): void {
  played.value = part;
}

/** Plays it while time goes on, and compares. */
async function imagine({ name, otherwise }: WhatIf): Promise<void> {
  if (imagined.value !== undefined) return;
  const mine = { name };
  imagined.value = mine;
  played.value = 0;
  const answer = await askWhatIf(name, otherwise);
  if (imagined.value !== mine) return;
  imagined.value = undefined;
  if ('refused' in answer) {
    notify({ what: 'refused', why: answer.refused });
    return;
  }
  compareWith(answer.branch);
  // What begins now is seen only when time goes on.
  if (otherwise.kind === 'line' && speed.value === 0 && !calm.value) {
    tell({ kind: 'speed', speed: pace.value });
  }
}

type Line = Extract<Happening, { readonly what: 'line' }>;

/** The line that somebody typed just before a moment, and what it did. */
function lineBefore(at: number): { readonly line: Line; readonly did: Happening | undefined } | undefined {
  const all = marks.value.happenings;
  const i = all.findLastIndex((each) => each.what === 'line' && each.at <= at && at - each.at < second);
  const line = all[i];
  if (line?.what !== 'line') return undefined;
  const did = all.slice(i + 1).find(({ what }) => what !== 'line');
  return { line, did: did !== undefined && did.at - line.at < second ? did : undefined };
}

/** A line that was typed, undone or typed otherwise. */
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
            otherwise: { ...typed, text },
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
      : [{ question: undone[0], name: undone[1], line: line.line, isLeftOut: true, otherwise: typed }]),
  ];
}

function moreManagers(): readonly WhatIf[] {
  const count = swarm.value?.managers.length ?? 0;
  const more = count < 3 ? 3 : count < 5 ? 5 : 7;
  if (count === 0 || count >= more) return [];
  const [question, name] = texts.value.moreManagers(more);
  return [{ question, name, otherwise: { kind: 'managers', managers: more } }];
}

function typedNow([question, name]: readonly [string, string], machine: string, line: string): WhatIf {
  return { question, name, line, otherwise: { kind: 'line', machine, text: line } };
}

/** What could be otherwise about a machine: its loss or return of power now, and whatever befell it last. */
export function whatIfsOfMachine(name: string): readonly WhatIf[] {
  const t = texts.value;
  const machine = machines.value.find((each) => each.name === name);
  if (machine === undefined) return [];
  const { truth, role } = machine;
  const befell = marks.value.happenings.findLast(
    (each) => (each.what === 'power-lost' || each.what === 'cut-off') && each.machine === name,
  );
  const terminal = machines.value.find((each) => each.truth === 'on' && each.name !== name)?.name ?? name;
  return [
    ...(truth === 'on' ? [typedNow(t.losesPower(name), terminal, `lab crash ${name}`)] : []),
    ...(truth === 'off' ? [typedNow(t.comesBack(name), terminal, `lab restart ${name}`)] : []),
    ...(truth !== 'on' && befell !== undefined ? otherLines(befell.at) : []),
    ...(role === 'manager' ? moreManagers() : []),
  ];
}

/** What could be otherwise about something that was explained: first the roots of its causes. */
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
  return all.filter(({ name }, i) => all.findIndex((each) => each.name === name) === i).slice(0, most);
}

const most = 4;

/** For a menu. */
export function choicesOf(whatIfs: readonly WhatIf[]): readonly Choice[] {
  const t = texts.value;
  return whatIfs.map((whatIf) => ({
    what: `${t.whatIf} ${whatIf.question}`,
    more: t.whatIfMore,
    choose: () => void imagine(whatIf),
  }));
}

function stop(): void {
  imagined.value = undefined;
  tell({ kind: 'stop-imagining' });
}

/** How far the other future has come, and the way out. */
export function Imagining(): JSX.Element | null {
  const t = texts.value;
  if (imagined.value === undefined) return null;
  return (
    <div class="notice imagining">
      <div role="status">
        <b>{imagined.value.name}</b>
        <p>{t.imagines}</p>
      </div>
      <button type="button" class="button second" onClick={stop}>
        {t.stopImagining}
      </button>
      <progress aria-label={t.imagines} value={played.value} />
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
          <button key={whatIf.name} type="button" class="try" onClick={() => void imagine(whatIf)}>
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
