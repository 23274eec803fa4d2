// The environment of a running command: standard streams, environment variables and files. It is provided by
// whatever runs the command: a script, the shell or the server.

import { engineVersionOf } from '../../simulation/cluster/shape.ts';
import type { DockerHost, InputStream } from '../../simulation/docker/process.ts';
import { type Fiber, sleepUntil } from '../../simulation/engine/fiber.ts';
import { releaseOf } from '../../simulation/model/engine-versions.ts';
import { type Omission, omissionText } from '../../simulation/model/not-simulated.ts';
import type { ScenarioFailure } from '../base/failure.ts';
import type { Screen } from '../base/screen.ts';
import type { Translation } from '../base/translation.ts';
import type { Place, StatusCause } from '../bash/status-causes.ts';
import { onOmission } from '../observe/not-simulated.ts';
import { connect } from './connect.ts';
import type { Session } from './session.ts';

export interface Terminal {
  readonly out: (text: string) => void;
  /** @param translated what a screen in another language shows in place of the text */
  readonly err: (text: string, translated?: (translation: Translation) => string) => void;
  /** The display; absent if output goes to a file, a pipe or an HTTP response. */
  readonly screen?: Screen;
  /** All of standard input, as text. */
  readonly stdin: () => string;
  /** Reads the next line from the user; absent if standard input is not a terminal. */
  readonly ask?: NonNullable<DockerHost['ask']>;
  /** Standard input as it arrives; absent where there is no shell. */
  readonly input?: InputStream;
  /** @throws FileError with Go's message: `open x: no such file or directory` */
  readonly readFile: (path: string) => string;
  readonly listFolder?: NonNullable<DockerHost['listFolder']>;
  readonly trees?: NonNullable<DockerHost['trees']>;
  /**
   * @param kind what `lab` saves. On a real disk, an existing file is replaced only if it is of that kind
   * @throws FileError
   */
  readonly writeFile: (path: string, text: string, kind?: 'plan' | 'session') => void;
  readonly env: ReadonlyMap<string, string>;
  /** The machine that the terminal is logged in to. Default: the first machine. */
  readonly machine?: string;
  readonly cwd: string;
  /** Ctrl-C was pressed since the command began. */
  readonly interrupted: () => boolean;
  /** Resets `interrupted`, so that the command is not killed. */
  readonly clearInterrupt?: () => void;
  /** Other users may run commands in the same world concurrently. */
  readonly isShared?: true;
  /** Other processes of the same user run, such as background jobs. */
  readonly hasJobs?: boolean;
  /**
   * Set while a condition is evaluated, when commands must be read-only and add nothing to the story. Called
   * with the reason if a command is rejected.
   */
  readonly rejectWrite?: (refused: string) => void;
  /** The line of the script that runs the command. */
  readonly place?: Place | undefined;
  /** Asks the shell to record whether the script tests the command's exit status. Absent without a shell. */
  readonly followStatus?: (cause: StatusCause) => void;
  /** Receives the error with which a `lab` command has failed, besides its text in `err`. */
  readonly onLabError?: (error: ScenarioFailure) => void;
  /** Runs a shell command line as a condition, stopping at `deadline`. Absent where there is no shell. */
  readonly attempt?: (line: string, deadline: number) => Fiber<Attempt>;
}

/** Records a feature that a command does not simulate, with its line. @returns the message for the user */
export function omit(session: Session, { place }: Terminal, omission: Omission): string {
  session.notSimulated.addCommand(omission, place);
  return omissionText(omission);
}

/** The result of running a command line as a condition. */
export interface Attempt {
  readonly status: number;
  /** Its standard error, or the reason it was rejected; empty if there is neither. */
  readonly errorText: string;
  /** Retrying cannot succeed. */
  readonly isFatal: boolean;
}

export function machineAt({ machine }: Pick<Terminal, 'machine'>, session: Session): string {
  return machine ?? session.swarm.machines[0]?.name ?? '';
}

/**
 * The environment of a docker client run at a terminal.
 * @throws ScenarioFailure if the terminal's machine does not exist
 */
export function dockerHost(session: Session, terminal: Terminal): DockerHost {
  const { out, err, screen, stdin, readFile, env, cwd, interrupted, rejectWrite } = terminal;
  const { swarm } = session;
  const list = (omission: Omission): void => void omit(session, terminal, omission);
  const engine = (host: string) =>
    onOmission(rejectWrite ? session.readOnlyEngine(host) : session.engine(host), list);
  return {
    release: releaseOf(engineVersionOf(swarm, machineAt(terminal, session))),
    endpoint: engine(machineAt(terminal, session)),
    connect: (address) => connect({ swarm, engine }, address),
    now: () => session.date,
    sleep: (microseconds, until) => sleepUntil(session.swarm.world.now + microseconds, until),
    changes: () => session.swarm.changes,
    stdin,
    ...(terminal.ask && { ask: terminal.ask }),
    ...(terminal.input && { input: terminal.input }),
    readFile,
    ...(terminal.listFolder && { listFolder: terminal.listFolder }),
    ...(terminal.trees && { trees: terminal.trees }),
    env,
    cwd,
    out,
    err,
    onOmission: list,
    onHint: (text) => err(`swarmlab: ${text}\n`),
    onWait: session.commands.onWait,
    onRemark: session.commands.onRemark,
    onDependsOn: (service, others) => session.subjects.state.dependsOn.set(service, others),
    ...(screen && { columns: screen.columns, rows: screen.rows }),
    interrupted,
    ...(terminal.clearInterrupt && { clearInterrupt: terminal.clearInterrupt }),
    config: session.docker,
    machine: machineAt(terminal, session),
  };
}
