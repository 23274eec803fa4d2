// The `swarmlab run` command line that repeats a run.

import { quoted } from '../../lab/base/shell-words.ts';
import { parseSchedule, scheduleText } from '../../lab/session/faults/schedule.ts';
import { usualName } from '../../simulation/faults/kinds.ts';

/** The values of the flags, as they are typed. */
interface WorkloadFlags {
  readonly set?: readonly string[] | undefined;
  readonly engine?: string | undefined;
  readonly cluster?: string | undefined;
  readonly standIn?: readonly string[] | undefined;
  readonly arg?: readonly string[] | undefined;
  readonly fresh?: boolean | undefined;
  readonly property?: readonly string[];
  /** This and the rest choose the stack files to deploy, their swarm, the stack's name and `.env` files. */
  readonly project?: string | undefined;
  readonly swarm?: string | undefined;
  readonly name?: string | undefined;
  readonly envFile?: readonly string[] | undefined;
}

export interface ReplayFlags extends WorkloadFlags {
  readonly seed: string;
  readonly faults?: string;
  readonly measure?: readonly string[];
  readonly invariants?: boolean;
  readonly strict?: boolean;
  readonly keepGoing?: boolean;
  /** False for `--no-repair`. */
  readonly repair?: boolean;
}

/** The flags that set up the workload and state its properties, which `run` and `campaign` share. */
export function workloadFlags(flags: WorkloadFlags): readonly string[] {
  const { cluster, property = [], swarm, name, envFile = [] } = flags;
  return [
    ...(flags.project === undefined ? [] : ['--project', flags.project]),
    ...(flags.engine === undefined ? [] : ['--engine', flags.engine]),
    ...(swarm === undefined ? [] : ['--swarm', swarm]),
    ...(name === undefined ? [] : ['--name', name]),
    ...envFile.flatMap((path) => ['--dotenv', path]),
    ...(cluster === undefined ? [] : ['--cluster', cluster]),
    ...(flags.standIn ?? []).flatMap((text) => ['--stand-in', text]),
    ...(flags.arg ?? []).map((word) => `--arg=${word}`),
    ...(flags.fresh === true ? ['--fresh'] : []),
    ...(flags.set ?? []).flatMap((text) => ['--set', text]),
    ...property.flatMap((text) => ['--property', text]),
  ];
}

/** @param file absent for a real swarm without a stack file */
export function runCommandLine(file: string | undefined, flags: ReplayFlags): string {
  const { seed, faults, invariants, measure = [] } = flags;
  return [
    ...['swarmlab', 'run', ...(file === undefined ? [] : [file]), '--seed', seed],
    ...workloadFlags(flags),
    ...(faults === undefined ? [] : ['--faults', scheduleText(parseSchedule('--faults', faults), usualName)]),
    ...measure.flatMap((text) => ['--measure', text]),
    ...(invariants === true ? ['--invariants'] : []),
    ...(flags.strict === true ? ['--strict'] : []),
    ...(flags.keepGoing === true ? ['--keep-going'] : []),
    ...(flags.repair === false ? ['--no-repair'] : []),
  ]
    .map(quoted)
    .join(' ');
}

/** Turns a `swarmlab run` command into one that shows the run in the playground; otherwise undefined. */
export function playCommandLine(replay: string): string | undefined {
  return replay.startsWith('swarmlab run ') ? replay.replace('run', 'play') : undefined;
}

/** The hint about `--export` for a report; undefined unless a file is named like a script or a stack file. */
export function exportHint(...files: readonly (string | undefined)[]): string | undefined {
  return files.some((file) => /\.(?:sh|bash|ya?ml)$/.test(file ?? ''))
    ? 'To confirm a run on a real swarm, add --export confirm.sh to the command that repeats it.'
    : undefined;
}
