// The host interface of a docker process: engine, clock, files, environment and standard streams. The caller
// provides it, and commands have no other access to the outside.

import type { Fiber } from '../engine/fiber.ts';
import type { Endpoint } from '../engine/http.ts';
import { millisecond } from '../model/duration.ts';
import type { Release } from '../model/engine-versions.ts';
import { type Omission, omissionText } from '../model/not-simulated.ts';
import type { Remark } from '../sim/event.ts';
import type { TarMember } from '../text/tar-format.ts';

/** The time that the docker client takes before its first request. It spaces a script's commands as in a real shell. */
export const clientStartupTime = 50 * millisecond;

export interface DockerHost {
  /** The release of the docker client. Default: `defaultRelease`. */
  readonly release?: Release;
  /** The default engine, used unless a flag, the environment or a context selects another. */
  readonly endpoint: Endpoint;
  /** The engine at an address such as `tcp://127.0.0.1:2375`; undefined when nothing listens there. */
  readonly connect: (address: string) => Endpoint | undefined;
  /** The client's clock: microseconds since 1970. */
  readonly now: () => number;
  /** @param until ends the sleep early as soon as it returns true */
  readonly sleep: (microseconds: number, until?: () => boolean) => Fiber<void>;
  /**
   * A counter that is constant while the engines' responses about the swarm cannot change. Absent if the host
   * does not track changes.
   */
  readonly changes?: () => number;
  /** All of standard input, as text. */
  readonly stdin: () => string;
  /** Waits for the user to type a line, which is hidden if `isSecret`. Absent if stdin is not a terminal. */
  readonly ask?: (isSecret?: boolean) => Fiber<string>;
  /** Standard input as it arrives, for commands that pass it to a container. Default: `stdin` in one piece. */
  readonly input?: InputStream;
  /** @throws FileError with Go's message: `open x: no such file or directory` */
  readonly readFile: (path: string) => string;
  /** A folder's entries, sorted by name; undefined if the path is not a folder. Absent if the host has no folders. */
  readonly listFolder?: (path: string) => readonly FolderEntry[] | undefined;
  /** Absent if the host has no folders. */
  readonly trees?: FileTrees;
  readonly env: ReadonlyMap<string, string>;
  /** An absolute path. */
  readonly cwd: string;
  /** The simulated path of the user's folder, whose real name is different. */
  readonly renamedFolder?: string;
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  /** Receives each requested feature that a command does not simulate, even if stderr is redirected. */
  readonly onOmission?: (omission: Omission) => void;
  /** Receives the service for whose convergence a command waits, or nothing if it waits for a container to exit. */
  readonly onWait?: (awaited?: AwaitedService) => void;
  /** Receives the error of a failed command, and warnings about ignored parts of a stack file. */
  readonly onRemark?: (remark: Remark) => void;
  /** Receives the cause of an error that Docker's own message does not name. */
  readonly onHint?: (text: string) => void;
  /** Receives the `depends_on` of each deployed service, which no engine sees, by full service names. */
  readonly onDependsOn?: (service: string, others: readonly string[]) => void;
  /** The terminal width. Absent if stdout is not a terminal. */
  readonly columns?: () => number;
  /** The terminal height. Absent if stdout is not a terminal. */
  readonly rows?: () => number;
  /** Whether Ctrl-C was pressed since the command started, or since `clearInterrupt`. */
  readonly interrupted: () => boolean;
  /** Lets a command that has passed Ctrl-C on to a container keep running. If absent, the command must exit. */
  readonly clearInterrupt?: () => void;
  /** The contents of `~/.docker`. The caller keeps them between commands. */
  readonly config: DockerConfig;
  /** The machine that runs the client, whichever engine it talks to. Absent outside the simulation. */
  readonly machine?: string;
}

export interface AwaitedService {
  readonly service: string;
  /** The IDs of the nodes that are down, and whose tasks the client still counts. */
  readonly lostNodes: readonly string[];
  /** Whether all tasks run. The command ends once they have run for `monitor` microseconds. */
  readonly isConverged: boolean;
  readonly monitor: number;
}

/** Reports something that the client does not simulate. @returns the message for the user */
export function omit(host: DockerHost, what: string, remedy?: string): string {
  const omission = { what, ...(remedy !== undefined && { remedy }), subject: 'docker' };
  host.onOmission?.(omission);
  return omissionText(omission, ': ');
}

export interface InputStream {
  readonly isTerminal: boolean;
  /**
   * Waits for more text; a terminal delivers whole lines. Empty at the end of the input or for Ctrl-D, and
   * undefined for Ctrl-C, which also sets `interrupted`.
   */
  readonly read: () => Fiber<string | undefined>;
}

/** Whole folders, for `docker cp`. Paths are absolute, and every method may throw `FileError`. */
export interface FileTrees {
  /** Follows symbolic links. Undefined if nothing is there. */
  readonly kindOf: (path: string) => TarMember['kind'] | undefined;
  /** What is at and below a path, as an archive whose first member is called `name`. */
  readonly read: (path: string, name: string, followsLink: boolean) => readonly TarMember[];
  readonly put: (path: string, member: TarMember) => void;
}

export interface FolderEntry {
  readonly name: string;
  readonly kind: 'file' | 'folder' | 'link';
  /** Bytes; 0 unless it is a file. */
  readonly size: number;
}

/** The client's own configuration. Commands such as `docker context use` and `docker login` write to it. */
export interface DockerConfig {
  /** The chosen context; empty for `default`. */
  currentContext: string;
  readonly contexts: Map<string, ContextRecord>;
  /** Default formats by their key in `config.json`: `servicesFormat`, `nodesFormat` ... */
  readonly formats: Map<string, string>;
  /** By the machine on which the client has logged in, and then by registry, as it is written in `config.json`. */
  readonly logins: Map<string, Map<string, Credential>>;
}

export interface ContextRecord {
  readonly description: string;
  /** The engine's address; empty for the default socket. */
  readonly host: string;
}

export interface Credential {
  readonly username: string;
  readonly password: string;
}

/** A file that cannot be read. The message is Go's. */
export class FileError extends Error {
  override readonly name = 'FileError';
}

export function emptyConfig(): DockerConfig {
  return { currentContext: '', contexts: new Map(), formats: new Map(), logins: new Map() };
}

/** The credentials in the `config.json` of the client's machine, by registry. */
export function credentialsOf({
  config,
  machine = '',
}: Pick<DockerHost, 'config' | 'machine'>): Map<string, Credential> {
  const credentials = config.logins.get(machine) ?? new Map<string, Credential>();
  config.logins.set(machine, credentials);
  return credentials;
}
