// The processes of a container, as plain data. scheduler.ts runs them.

import type { LogStream } from '../model/messages.ts';
import type { DeviceSource } from '../text/devices.ts';
import type { SearchProgress } from '../text/grep.ts';
import type { Command, ForLoop, WhileLoop } from './shell/syntax.ts';

export interface ProcessTable {
  readonly processes: Map<number, Process>;
  readonly sessions: Map<string, Session>;
  lastPid: number;
  /** How long the processes pause when they have used up their time slice, in microseconds. */
  throttle: number;
}

/** A process that the daemon has started, with its descendants: the main command, a health check or an exec. */
export interface Session {
  readonly pid: number;
  readonly stdin: Pipe;
  /**
   * Whether a user reads the output, as for an exec. If so, a command that is not simulated fails with an error
   * message. Otherwise the whole session is removed, and the daemon assumes an outcome.
   */
  readonly isAttended: boolean;
}

/** Shared by its readers and writers. A file or `/dev/null` as input is a pipe without writers. */
export interface Pipe {
  text: string;
  /** Whether a client outside the container may still write to it. */
  isOpen: boolean;
  /** Set for a terminal: whether Ctrl-D was typed and has not ended a read yet. */
  pendingEnd?: boolean;
  /** The text stands in for the response of a program that is not simulated. */
  isStandIn?: boolean;
  /** Set if a device such as `/dev/zero` fills the pipe. `position` is the number of bytes read from the device. */
  readonly device?: { readonly source: DeviceSource; position: number };
}

export type Output =
  | { readonly kind: 'null' }
  | { readonly kind: 'pipe'; readonly pipe: Pipe }
  /** Appends. */
  | { readonly kind: 'file'; readonly path: string }
  | { readonly kind: 'stream'; readonly session: string; readonly stream: LogStream };

export interface Streams {
  readonly stdin: Pipe;
  readonly stdout: Output;
  readonly stderr: Output;
}

export interface User {
  readonly uid: number;
  readonly gid: number;
  /** The IDs or names of additional groups. The IDs behind names are not known. */
  readonly groups?: readonly string[];
  /** Empty if the image has none for the ID. */
  readonly name: string;
}

export interface Process {
  readonly pid: number;
  /** 0 for the first process of a session. */
  readonly parent: number;
  readonly session: string;
  readonly user: User;
  /** Its command line, as `ps` shows it. It may be missing in a world that an older version has saved. */
  argv?: readonly string[] | undefined;
  /** The exported variables. */
  readonly env: Map<string, string>;
  cwd: string;
  streams: Streams;
  program: Program;
  /** Undefined while it can run. */
  waiting: Wait | undefined;
  /** The exit codes of its children; undefined for those that still run. */
  readonly children: Map<number, number | undefined>;
}

/** What a blocked process waits for. The process may be woken early, and then has to check again. */
export interface Wait {
  readonly kind: 'wait';
  /** When it continues at the latest, by the host's clock. */
  readonly until?: number | undefined;
  readonly forInput?: boolean;
}

/** What a step of a program results in: its exit code, the program that replaces it, or a wait. */
export type Step = number | Program | Wait;

export type Program =
  /** About to look up and start a command. `caller` precedes its error messages. */
  | { readonly kind: 'start'; readonly argv: readonly string[]; readonly caller: string }
  | { readonly kind: 'sleep'; readonly until: number | undefined }
  | { readonly kind: 'timeout'; readonly child: number; readonly signal: number; until: number | undefined }
  | Shell
  | Filter
  | Follow
  | Ping
  | Connection;

/**
 * A running text tool, such as `cat` or `grep`. Each tool uses the inherited counters in its own way: `lines` for the
 * lines or bytes that it has read, and `matches` for those that it has selected.
 */
export interface Filter extends SearchProgress {
  readonly kind: 'filter';
  readonly argv: readonly string[];
  /** The index of the file that it reads; absent before it has opened the first. */
  file?: number;
  /** That file, unless it is standard input. */
  input?: Pipe | undefined;
  /** Whether a file could not be read. */
  hasFailed?: boolean;
  /** Whether `grep` has selected a line in an earlier file. */
  hasMatched?: boolean;
  /** What `tr` or `base64` keeps from one part of its input for the next. */
  previous?: string;
}

/** `tail -f` */
export interface Follow {
  readonly kind: 'follow';
  readonly path: string;
  /** How many characters of the file it has seen. */
  length: number;
}

/** The outcome of a request over the network. Any answer to a ping is an echo. */
export type Reply =
  /** Unless `isReal` is set, the body only names the container that answered. `by` is that name. */
  | {
      readonly kind: 'response';
      readonly status: number;
      readonly body: string;
      readonly isReal?: boolean;
      readonly by?: string;
    }
  | { readonly kind: 'refused' | 'closed' };

/** A request of a process. */
interface Request {
  readonly id: number;
  readonly sentAt: number;
  reply: Reply | undefined;
}

export interface Ping {
  readonly kind: 'ping';
  readonly name: string;
  readonly address: string;
  readonly quiet: boolean;
  /** Undefined: until it is interrupted. */
  readonly count: number | undefined;
  readonly interval: number;
  /** How long it waits for the last reply. */
  readonly linger: number;
  /** When it stops, by the host's clock. */
  deadline: number | undefined;
  sent: number;
  /** The last echo request, until it is answered. */
  request: Request | undefined;
  nextAt: number;
  /** The number of replies, and the least, total and greatest round-trip time in microseconds. */
  readonly replies: { count: number; min: number; total: number; max: number };
}

/** `wget`, `curl` or `nc -z` */
export interface Connection {
  readonly kind: 'connection';
  readonly argv: readonly string[];
  readonly address: string;
  readonly request: Request;
  /** When the request is sent again, by the host's clock. */
  resendAt: number;
}

export interface Shell {
  readonly kind: 'shell';
  /** `$0` */
  readonly name: string;
  /** `$$`, which a subshell inherits. */
  readonly pid: number;
  args: readonly string[];
  /** The variables that are not exported. */
  readonly variables: Map<string, string>;
  /** The options that are on, by their long names. */
  readonly options: Set<string>;
  /** Commands by signal number; 0 is the exit of the shell. */
  readonly traps: Map<number, string>;
  /** Signals whose traps have not run yet. */
  readonly signals: number[];
  readonly isInteractive: boolean;
  /** `$?` */
  status: number;
  /** `$!`; 0 before the first background command. */
  lastJob: number;
  /** The output of the command substitutions of the current command. */
  outputs: readonly string[];
  /** What remains to be done, the next item last. */
  readonly stack: Continuation[];
}

/** An item on the shell's stack. `isTested` is set where `set -e` ignores a failure, as in the condition of `if`. */
export type Continuation =
  | { readonly kind: 'run'; readonly command: Command; readonly isTested: boolean }
  /** Runs `yes` if `$?` is 0, and otherwise `no`. If that command is absent, `$?` stays, or becomes 0 with `resets`. */
  | {
      readonly kind: 'branch';
      readonly yes: Command | undefined;
      readonly no: Command | undefined;
      readonly resets: boolean;
      readonly isTested: boolean;
    }
  | { readonly kind: 'negate' }
  /** The next turn of a loop. `break` and `continue` unwind the stack to here. */
  | { readonly kind: 'while'; readonly loop: WhileLoop; readonly isTested: boolean }
  | { readonly kind: 'for'; readonly loop: ForLoop; readonly values: string[]; readonly isTested: boolean }
  /** Follows the condition of a `while`; `status` is that of the last turn. */
  | { readonly kind: 'turn'; readonly loop: WhileLoop; readonly status: number; readonly isTested: boolean }
  /** Ends a redirection. */
  | { readonly kind: 'restore'; readonly streams: Streams }
  /** Waits for a foreground command or pipeline. */
  | { readonly kind: 'join'; readonly pids: readonly number[] }
  /** The `wait` builtin, which a trapped signal interrupts. Without `pids` it waits for all children. */
  | { readonly kind: 'wait'; readonly pids: readonly number[] }
  /** The `read` builtin. */
  | { readonly kind: 'read'; readonly names: readonly string[] }
  /** Runs the remaining substitutions of a command. `pipe` has the output of the one that ran last. */
  | {
      readonly kind: 'substitute';
      readonly remaining: readonly Command[];
      readonly outputs: readonly string[];
      readonly pipe: Pipe | undefined;
    }
  /** Applies `set -e`. */
  | { readonly kind: 'check' }
  /** Puts the status back after a trap. */
  | { readonly kind: 'status'; readonly status: number }
  /** Reads the next command from standard input. `text` is what has been read of it. */
  | { readonly kind: 'input'; readonly text: string; readonly hasPrompted: boolean };
