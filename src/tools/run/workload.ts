// A workload: the user's program, which every run of a test executes.

import type { BackgroundJobs } from '../../lab/bash/background-jobs.ts';
import type { FileTree } from '../../lab/bash/files.ts';
import type { Session } from '../../lab/session/session.ts';
import { withEngine } from '../../lab/setup/cluster.ts';
import type { WorldSetup } from '../../lab/setup/world-setup.ts';

export interface Workload {
  /** The world in which it starts. */
  readonly setup: Omit<WorldSetup, 'seed'>;
  /** The swarm that its author has asked for, if any. */
  readonly statedCluster?: WorldSetup['cluster'] | undefined;
  /** Whether it replaces that world before it uses it, so that no swarm has to be formed there. */
  readonly replacesWorld?: boolean;
  /** Whether its machines are generated for a project, so that the user cannot give one of them a label. */
  readonly hasGeneratedSwarm?: boolean;
  /** Whether it is a recorded plan or a saved session, from a file. */
  readonly isRecording?: boolean;
  /** Set for a recording, which fits only the seed that it was made with. */
  readonly seed?: string;
  /** Whether the workload is a program that is restarted if it is killed, so that a search may kill it. */
  readonly isRestartable?: boolean;
  start(session: Session, io: WorkloadIo): Execution;
}

/** The workload with this version of Docker Engine in all its worlds. Unchanged without one. */
export function onEngine(workload: Workload, engine: string | undefined): Workload {
  return engine === undefined ? workload : withCluster(workload, (cluster) => withEngine(cluster, engine));
}

/** The workload with a change to the cluster of all its worlds. */
export function withCluster(workload: Workload, amend: Session['amendCluster']): Workload {
  return {
    ...workload,
    setup: { ...workload.setup, cluster: amend(workload.setup.cluster) },
    start: (session, io) => {
      const outer = session.amendCluster;
      session.amendCluster = (cluster) => outer(amend(cluster));
      return workload.start(session, io);
    },
  };
}

/** Puts the files that a workload can read into the folder in which its shells start. */
export type Fill = (files: FileTree, folder?: string) => void;

export interface WorkloadIo {
  /** The path of a scenario's folder on the machines, for relative bind mounts. Default: `/lab`. */
  readonly cwd?: string | undefined;
  readonly out?: (text: string) => void;
  readonly err?: (text: string) => void;
  /** Called for each command that fails, unless the workload handles the failure. */
  readonly onFailure?: (failure: CommandError) => void;
  /** For a script: called for each program that fails after an injected fault, handled or not. */
  readonly onErrorUnderFaults?: (error: CommandError) => void;
  /** For a script: selects the programs that exit with 1 without doing anything. */
  readonly failsCommand?: (command: Pick<CommandError, 'words' | 'location'>) => boolean;
  /** Selects `lab` commands, by their arguments, that succeed without doing anything. */
  readonly skipsLab?: (args: readonly string[]) => boolean;
  /** For a script: the virtual time before which a `lab` command does not start. */
  readonly holdsLabUntil?: (args: readonly string[]) => number;
  /** For a script: receives each command with its values, as `set -x` would print it. */
  readonly onTrace?: (text: string) => void;
  /** For a script: receives the error of each command that is not found, also if the script handles it. */
  readonly onNotFound?: (message: string) => void;
  /** The workload is abandoned once this is true, as when a lasting fault makes a command wait for ever. */
  readonly isOverdue?: (session: Session) => boolean;
}

/** Whether a workload has to end before its last line. */
export function mustStop(session: Session, { isOverdue }: WorkloadIo): boolean {
  // In a run that keeps going, the workload gets its verdict too.
  const { endsRun, keepsGoing } = session.properties;
  return (endsRun && !keepsGoing) || isOverdue?.(session) === true;
}

export interface CommandError {
  /** The line of a plan, or the words of a script's command. */
  readonly line: string;
  /** Such as `shop.sh: line 3`. Absent in a plan. */
  readonly location?: string;
  readonly words: readonly string[];
  /** The first line of its error message, or its exit status. */
  readonly message: string;
}

export interface FailedDeploy {
  readonly location: string;
  /** The script has read its status, or may have meant it to fail. */
  isTested: boolean;
}

export interface Execution {
  /**
   * Runs the workload to its end, or until a property is violated.
   * @returns undefined unless the workload itself has failed
   */
  run(): Promise<WorkloadFailure | undefined> | WorkloadFailure | undefined;
  /** Checks what the workload has left behind. Called once the properties are judged, if nothing failed. */
  verify?(): Promise<WorkloadFailure | undefined> | undefined;
  /** The background jobs that are still running at the end of `run`. */
  readonly jobs?: BackgroundJobs | undefined;
  /** The locations of a script's commands that printed an error, and whose failure it has not handled. */
  failedLines?(): Iterable<string> | undefined;
  /** The location of a `docker stack deploy` whose failure a script has ignored, before any fault. */
  failedDeploy?(): FailedDeploy | undefined;
  /** Where the workload is now, such as `shop.sh: line 3`; undefined for a plan. */
  location(): string | undefined;
  /** The requests that a client has sent, as lines of a report. */
  requests?(): readonly string[];
  /** The last lines that a program of the host has printed. */
  output?(): readonly string[] | undefined;
  /** Notes on what did not count as a failure of a program, such as an exit code that the user allows. */
  remarks?(): readonly string[];
}

export interface WorkloadFailure {
  readonly exitCode: number;
  readonly message: string;
  /** What has failed, without the values that differ from run to run. Default: the message. */
  readonly check?: string;
  /** Default: that of the execution. */
  readonly location?: string;
  /** When the command failed that ended the workload, in microseconds. Default: at its end. */
  readonly at?: number;
  /** A limit or an error has ended the workload, which has not printed the message itself. */
  readonly wasStopped?: true;
  /** The workload has run to its last line, so its properties still get their verdicts. */
  readonly isComplete?: true;
  /** A limit in real time has ended it, so another try would take as long. */
  readonly hasTimedOut?: true;
  /** Lines for the reader, if a script has stopped at something that is not simulated. */
  readonly advice?: readonly string[];
  /** A script has ended with the error of a docker command. */
  readonly isRefused?: true;
  /** Whether the plan of the run has a line that fails alike. */
  readonly isInPlan?: boolean;
  /** What a client or a scenario has thrown. */
  readonly cause?: unknown;
}

/** Statuses from here on mean that a signal ended the command, such as Ctrl-C. */
export const firstSignalStatus = 128;

/** The first line of what a command wrote to standard error. */
export function errorLine(text: string): string {
  return text.trim().split('\n', 1)[0] ?? '';
}
