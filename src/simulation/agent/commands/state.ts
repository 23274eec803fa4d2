// The state of the commands in a container, and the daemon's interface for exec and standard input.

import type { ConnectionReport } from '../../container/host.ts';
import { createProcessTable, type SessionSpec } from '../../container/sessions.ts';
import type { ProcessTable } from '../../container/state.ts';
import type { ClosedPort } from '../../model/images/refusals.ts';
import type { LogStream } from '../../model/messages.ts';
import type { NotSimulatedNote, Omission } from '../../model/not-simulated.ts';
import type { Container } from '../container.ts';
import type { RefusalReason } from '../network/serve.ts';

/** The session of a health check. The session of an exec is its ID. */
export const probeSession = 'health check';

/** Belongs to one run of a container, and exists only once a command has been started in it. Plain data. */
export interface Commands {
  readonly table: ProcessTable;
  /** Signals that the main command has not been given yet. */
  readonly signals: number[];
  /** What the main command has written after its last newline. */
  readonly partialLines: Record<LogStream, string>;
  probeOutput: string;
  /** The files of its tmpfs mounts, by target. */
  readonly tmpfs: Map<string, Map<string, string>>;
}

export function commandsOf(container: Container): Commands {
  container.commands ??= {
    table: createProcessTable(),
    signals: [],
    partialLines: { stdout: '', stderr: '' },
    probeOutput: '',
    tmpfs: new Map(),
  };
  return container.commands;
}

/** An empty `workingDir` or `user` stands for the container's. `env` is added to the container's. */
export interface ExecSpec extends SessionSpec {
  readonly id: string;
}

/** What watchers learn about the commands of a container. `container` is its key. */
export type CommandNote =
  /** Output of an exec, or of the main command of a standalone container, as it is written. */
  | {
      readonly kind: 'container.output';
      readonly container: string;
      readonly session: string;
      readonly stream: LogStream;
      readonly text: string;
    }
  /** `error` is why it could not be started; empty otherwise. */
  | {
      readonly kind: 'container.exec-ended';
      readonly container: string;
      readonly session: string;
      readonly exitCode: number;
      readonly error: string;
    }
  /** The main command has exited without being told to, or the health check's has made the container unhealthy. */
  | {
      readonly kind: 'container.command-ended';
      readonly container: string;
      readonly role: 'command' | 'health check';
      readonly command: readonly string[];
      /** -1 for a health check that has timed out or could not be started. */
      readonly exitCode: number;
    }
  | ({
      readonly kind: 'container.connection';
      readonly container: string;
      readonly session: string;
    } & ConnectionReport)
  /** A request has reached the container, whose program did not accept it. `listensAfter` is its startup time. */
  | {
      readonly kind: 'container.refused';
      readonly container: string;
      readonly reason: RefusalReason;
      readonly listensAfter: number;
      readonly closed: ClosedPort | undefined;
    }
  /** A stand-in has answered a ping to the internet. */
  | { readonly kind: 'container.internet'; readonly address: string }
  /** A client's command in a container, or its copy of files, has failed for something that is not simulated. */
  | { readonly kind: 'container.omission'; readonly omission: Omission }
  /** The image's default behaviour applies in place of a command, because it needs `what`. */
  | {
      readonly kind: 'container.not-simulated';
      readonly container: string;
      /** The name of its service, or its own. */
      readonly name: string;
      readonly role: 'command' | 'health check';
      readonly what: string;
    }
  | NotSimulatedNote;
