// Finds the commands of a plan that fail for a reason of their own, such as a wrong flag, a missing file or
// an unknown machine. A test whose setup failed has tested nothing. A command that an injected fault made
// fail is part of the test.

import { ScenarioFailure } from '../base/failure.ts';
import type { CommandFailure } from '../bash/shell.ts';
import { faults } from '../commands/faults.ts';
import { play } from '../run/plan.ts';
import type { Plan } from '../session/plan/plan.ts';
import { Session } from '../session/session.ts';
import { type TerminalOptions, Terminals } from '../shell/terminals.ts';
import { FaultCounter, type FaultCounts } from './fault-counts.ts';

export interface FailedCommand {
  /** The line of the plan. */
  readonly line: string;
  readonly words: readonly string[];
  /** The first line of its error message, or its exit status. */
  readonly message: string;
  /** Virtual time, microseconds. */
  readonly at: number;
  /** The faults that had been injected by then. */
  readonly faults: FaultCounts;
}

/** Statuses from here on mean that a signal ended the command, such as Ctrl-C. */
const firstSignalStatus = 128;

/** Collects the unhandled failures at the terminals of a session. */
export class FailedCommands {
  readonly list: FailedCommand[] = [];
  /** Pass these to the terminals. */
  readonly hooks: Pick<TerminalOptions, 'print' | 'onFailure'>;

  constructor(session: Session, counter: FaultCounter) {
    const screens = new Map<string, { line: string; output: string; hasFailed: boolean }>();
    const print: TerminalOptions['print'] = (machine, text, isTyped) => {
      const screen = screens.get(machine);
      // A typed line is echoed after the time and the prompt.
      if (isTyped)
        screens.set(machine, { line: text.replace(/^.*?[$>] /, '').trim(), output: '', hasFailed: false });
      else if (screen !== undefined && text.trim() !== '') screen.output = text;
    };
    const onFailure = (machine: string, { status, words = [], message }: CommandFailure): void => {
      const screen = screens.get(machine);
      // The shell reports the status of a failed docker command again, for its statement.
      if (screen === undefined || status >= firstSignalStatus || (message === undefined && screen.hasFailed))
        return;
      screen.hasFailed ||= message !== undefined;
      const [first = ''] = (message ?? screen.output).trim().split('\n');
      const at = session.swarm.world.now;
      this.list.push({
        line: screen.line,
        words,
        message: first || `exit status ${status}`,
        at,
        faults: counter.counts,
      });
    };
    this.hooks = { print, onFailure };
  }
}

/**
 * The first failure that no injected fault explains. If a command failed after a fault, the plan runs again
 * without faults.
 */
export async function firstUnexplained(
  plan: Plan,
  failed: readonly FailedCommand[],
): Promise<FailedCommand | undefined> {
  let baseline: readonly FailedCommand[] | undefined;
  for (const failure of failed) {
    const [program, command] = failure.words;
    // An assertion or a malformed property fails the run by itself.
    if (program === 'lab' && checks.has(command)) continue;
    if (failure.faults.total === 0 || (program === 'lab' && faultCommands.has(command))) return failure;
    if (program === 'lab' && / waiting for /.test(failure.message)) continue;
    baseline ??= (await runBaseline(plan, (name) => faultCommands.has(name) || checks.has(name))).failed;
    if (baseline.some((other) => !followsOutage(other) && signature(other) === signature(failure)))
      return failure;
  }
  return undefined;
}

const faultCommands: ReadonlySet<string | undefined> = new Set([
  ...faults.flatMap(({ name, aliases = [] }) => [name, ...aliases]),
  'registry',
]);
const checks: ReadonlySet<string | undefined> = new Set(['expect', 'property', 'promise']);

/**
 * The baseline run still has the faults that no `lab` command injects, such as `reboot`. A drain or a killed
 * container refuses no command.
 */
function followsOutage({ faults: { total, byKind } }: FailedCommand): boolean {
  return total > (byKind.drain ?? 0) + (byKind.container ?? 0);
}

/** IDs and times differ between the two runs. */
function signature({ line, message }: FailedCommand): string {
  return `${line}\n${message.replace(/\b[a-z0-9]{25}\b|\d+:\d\d\.\d+/g, '')}`;
}

export interface Baseline {
  readonly failed: readonly FailedCommand[];
  /** In its final state. */
  readonly session: Session;
}

/**
 * Runs a plan without invariants.
 * @param skips selects `lab` commands to leave out, by name
 */
export async function runBaseline(
  plan: Plan,
  skips: (name: string | undefined) => boolean = () => false,
): Promise<Baseline> {
  const { seed, cluster, fresh = false } = plan;
  const session = new Session({ seed, cluster, fresh });
  const counter = new FaultCounter(session.swarm);
  session.onWorldReplaced(() => counter.enter(session.swarm));
  const { hooks, list } = new FailedCommands(session, counter);
  try {
    await play(plan, session, new Terminals({ session, ...hooks, skipsLab: ([name]) => skips(name) }));
  } catch (error) {
    // The run with faults meets the same error, and reports it.
    if (!(error instanceof ScenarioFailure)) throw error;
  }
  return { failed: list, session };
}

export function failedCommandText({ line, message }: FailedCommand): string {
  return `the command ${JSON.stringify(line)} failed, and not because of a fault: ${message.replace(/\.$/, '')}. Correct it, or append "|| true" if it may fail`;
}
