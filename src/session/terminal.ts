// What a command typed in the lab has besides its words: two streams, a standard input, an environment, files. Whoever runs commands gives
// it: a script, the shell, a request to the server.

import type { Screen } from '../base/screen.ts';
import type { DockerHost } from '../docker/process.ts';
import { type Fiber, sleepUntil } from '../engine/fiber.ts';
import { connect } from '../lab/connect.ts';
import type { Session } from './session.ts';

export interface Terminal {
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  /** What shows the output; absent when that is a file, a pipe or a request's answer. */
  readonly screen?: Screen;
  /** All of standard input, as text. */
  readonly stdin: () => string;
  /** The next line that somebody types; absent when standard input is no terminal. */
  readonly ask?: () => Fiber<string>;
  /** @throws FileError in Go's words: `open x: no such file or directory` */
  readonly readFile: (path: string) => string;
  /** @throws FileError */
  readonly writeFile: (path: string, text: string) => void;
  readonly env: ReadonlyMap<string, string>;
  readonly cwd: string;
  /** Ctrl-C was pressed since the command began. */
  readonly interrupted: () => boolean;
  /** Somebody else may type commands in the same world meanwhile. */
  readonly isShared?: true;
  /** Set where a condition is looked at: commands tell no story and change nothing. Told why one cannot be run. */
  readonly onlyLooks?: (refused: string) => void;
  /** Runs a line of a shell as a condition, until `deadline` at most. Absent where there is no shell. */
  readonly attempt?: (line: string, deadline: number) => Fiber<Attempt>;
}

/** How a command line ended that was run as a condition. */
export interface Attempt {
  readonly status: number;
  /** What it complained of; empty when it did not. */
  readonly complaint: string;
  /** It will never succeed, whatever changes. */
  readonly isHopeless: boolean;
}

/** The machine a terminal is at: `HOSTNAME`, as a login there would set it. */
export function machineAt({ env }: Pick<Terminal, 'env'>, session: Session): string {
  return env.get('HOSTNAME') ?? session.swarm.machines[0]?.name ?? '';
}

/** A docker process at a terminal of the lab. @throws ScenarioFailure when it is at no machine */
export function dockerHost(session: Session, terminal: Terminal): DockerHost {
  const { out, err, screen, stdin, readFile, env, cwd, interrupted, onlyLooks } = terminal;
  const { swarm } = session;
  const engine = (host: string) => (onlyLooks ? session.look(host) : session.engine(host));
  return {
    endpoint: engine(machineAt(terminal, session)),
    connect: (address) => connect({ swarm, engine }, address),
    now: () => session.date,
    sleep: (microseconds, until) => sleepUntil(session.swarm.world.now + microseconds, until),
    changes: () => session.swarm.changes,
    stdin,
    ...(terminal.ask && { ask: terminal.ask }),
    readFile,
    env,
    cwd,
    out,
    err,
    ...(screen && { columns: screen.columns }),
    interrupted,
    config: session.docker,
  };
}
