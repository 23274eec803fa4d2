// A scenario or a bash script with its seed and faults, and a polled run of it.

import { compileFunction } from 'node:vm';
import { fromSchedule } from '../../src/lab/session/faults/injector.ts';
import {
  endOf,
  type FaultSchedule,
  parseSchedule,
  scheduleText,
} from '../../src/lab/session/faults/schedule.ts';
import { second } from '../../src/simulation/model/duration.ts';
import { type CheckOptions, checkTest } from '../../src/tools/run/check-test.ts';
import { scenarioWorkload } from '../../src/tools/run/scenario-workload.ts';
import { scriptWorkload } from '../../src/tools/run/script-workload.ts';
import type { Workload } from '../../src/tools/run/workload.ts';
import { stepsBegin } from './incident.ts';
import { poll, type Snapshot } from './polling.ts';

export interface Program {
  readonly language: 'ts' | 'sh';
  readonly text: string;
  readonly seed: string;
  readonly schedule: FaultSchedule;
}

export const fileNames = { ts: 'incident.mjs', sh: 'incident.sh' } as const;

export function shellWorkload(text: string): Workload {
  return scriptWorkload({ file: fileNames.sh, text }, () => {});
}

/** It goes on after a violation. A fault that has nothing to hit is left out. */
export function runProgram({ language, text, seed, schedule }: Program, options: CheckOptions = {}) {
  const workload =
    language === 'sh'
      ? shellWorkload(text)
      : scenarioWorkload(compileFunction(text.replace('export default', 'return'))(), {
          locate: () => fileNames.ts,
        });
  const faults = fromSchedule(schedule, { mayMiss: true });
  return checkTest({ workload, seed, faults }, { keepsGoing: true, skipsRepair: true, ...options });
}

/** Harm is no matter of lengths, and each change of a container or a task has its own poll. */
const harmInterval = 4;

/** The snapshots grow if the world runs on. */
export async function pollProgram(program: Program, options: CheckOptions = {}) {
  let snapshots: readonly Snapshot[] = [];
  const checked = await runProgram(program, {
    ...options,
    hasStory: false,
    onSession: (session) => {
      const begin = () => {
        snapshots = poll(session.swarm, stepsBegin - harmInterval, 'web', harmInterval);
      };
      // A script replaces its first world with `lab cluster`.
      if (program.language === 'sh') session.onWorldReplaced(begin);
      else begin();
    },
  });
  return { checked, snapshots };
}

export type PolledRun = Awaited<ReturnType<typeof pollProgram>>;

/** The run that an entry of a report is about. A campaign has chosen its seed and its faults. */
export function withRepeatRow(program: Program, entry: string): Program {
  const [row = ''] = /^ *repeat .*/m.exec(entry) ?? [];
  const [, seed = program.seed] = /--seed (\S+)/.exec(row) ?? [];
  const [, faults] = /--faults '([^']*)'/.exec(row) ?? [];
  return { ...program, seed, schedule: faults ? parseSchedule('the row repeat', faults) : program.schedule };
}

/**
 * The schedule without the faults and repairs that come later.
 * @param until in seconds since `stepsBegin`
 */
export function scheduleUpTo(schedule: FaultSchedule, until: number): FaultSchedule {
  const faults = schedule.faults
    .filter(({ start }) => start < until * second)
    .map((fault) => {
      const { duration: _, ...unrepaired } = fault;
      return endOf(fault) < until * second ? fault : unrepaired;
    });
  return { ...schedule, faults };
}

/** The text of the program, with a comment that says how to run it. */
export function repeatText({ language, text, seed, schedule }: Program): string {
  const line = `swarmlab run ${fileNames[language]} --seed ${seed} --faults '${scheduleText(schedule)}'`;
  return `${language === 'sh' ? '#' : '//'} ${line}\n${text}`;
}
