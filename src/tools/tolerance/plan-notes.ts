// The notes in the report of a tolerance search that explain how it was planned, and what it left out.

import { listOf } from '../../lab/base/wording.ts';
import { leadersOf } from '../../lab/setup/layout.ts';
import { earlyAssertionsHint, hasEarlyAssertions } from '../run/early-assertions.ts';
import { allowedMachines } from '../search/fault-targets.ts';
import type { Baseline } from './baseline.ts';
import { keepsContainers } from './default-properties.ts';
import type { SearchPlan } from './plan.ts';
import { candidatesIn } from './scope.ts';
import type { SearchOptions } from './search-options.ts';

/** What was decided while a search was planned. */
export interface Decisions extends Pick<SearchPlan, 'fault' | 'hasDefaultProperties'> {
  /** The file has its own seed. */
  readonly isRecording: boolean;
  /** The workload goes on after `lab faults begin`. */
  readonly hasWindow: boolean;
  /** The properties of the answer. */
  readonly judged: readonly string[];
  /** A judged property that a mere change of leader breaks. */
  readonly needsLeader: string | undefined;
}

/** @param baseline the first seed's run without faults */
export function planNotes(
  baseline: Baseline,
  decisions: Decisions,
  options: SearchOptions,
): readonly string[] {
  const { fault, hasDefaultProperties, isRecording, hasWindow, judged, needsLeader } = decisions;
  const { layout } = baseline.first;
  const notes: string[] = [];
  if (isRecording) notes.push('The file is a recording, so it has one placement and one seed.');
  if (needsLeader !== undefined)
    notes.push(
      `Who leads was not varied, because a change of leader breaks ${JSON.stringify(needsLeader)} by itself.`,
    );
  if (hasWindow && options.inTurn)
    notes.push('Sequences begin when the workload has ended, not at `lab faults begin`.');
  else if (hasWindow && leadersOf(layout).length > 1)
    notes.push(`While the workload runs, ${layout.leader} leads. Other leaders are tried after its end.`);
  if (hasDefaultProperties && keepsContainers(fault)) {
    const machine = fault === 'isolate' ? 'an isolated machine' : 'a machine with this fault';
    notes.push(
      `Containers keep running on ${machine}. For a service without a published port, ask whether it \`responds from\` another.`,
    );
  }
  if (hasEarlyAssertions(baseline.checked.run)) notes.push(`${earlyAssertionsHint}.`);
  return [...notes, ...omittedProperties(baseline, judged), ...machinesThatNeverFail(baseline, options)];
}

function omittedProperties({ checked }: Baseline, judged: readonly string[]): readonly string[] {
  const stated = new Set(checked.run.session.properties.results.map(({ text }) => text));
  const omitted = [...stated].filter((text) => !judged.includes(text)).map((text) => JSON.stringify(text));
  return listNote('Properties of the file that are not part of this answer', omitted);
}

function machinesThatNeverFail({ first, settled }: Baseline, options: SearchOptions): readonly string[] {
  const failing = [first, settled].flatMap(({ layout }) =>
    [...candidatesIn(layout, options).values()].flat(),
  );
  const allowed = allowedMachines(settled.layout, { spare: options.spare ?? [] }).map(({ name }) => name);
  const off: string[] = [];
  const spared: string[] = [];
  const unlabelled: string[] = [];
  for (const { name, isAlive } of settled.layout.machines) {
    if (failing.includes(name)) continue;
    if (!isAlive) off.push(name);
    else if (allowed.includes(name)) unlabelled.push(name);
    else spared.push(name);
  }
  return [
    ...listNote('Off or frozen before any fault', off),
    ...listNote('Never failed, because they are spared', spared),
    ...listNote(`Never failed, for lack of the label ${options.by}`, unlabelled),
  ];
}

function listNote(heading: string, items: readonly string[]): readonly string[] {
  return items.length === 0 ? [] : [`${heading}: ${listOf(items, 10)}.`];
}
