// What is known or assumed about the program of a service (`lab program`). Unlike the script of an image, this applies
// to whatever tag the service runs. A command or a health check that can be simulated still decides its own result.

import { second } from '../duration.ts';
import type { ProxyProgram } from '../proxy/types.ts';
import { initialHeap } from './heap.ts';
import type { ImageBehaviour } from './image-behaviour.ts';

/** The description of a program. Durations are in microseconds. */
export interface ServiceProgram {
  /** The time from the program's start to its first response. */
  readonly startup: number;
  /** Its image has a `HEALTHCHECK` of unknown settings, so its task starts only when it responds. */
  readonly startsWhenReady: boolean;
  readonly stop?: NonNullable<ImageBehaviour['stop']>;
  /** The bytes that it uses, or `heap` for the initial heap that its options set. */
  readonly memory?: number | 'heap';
  /** Set for a job, which exits with 0 after this time. */
  readonly endsAfter?: number;
  /** The program exits at startup unless one of these variables is set. Empty if it needs none. */
  readonly requires: readonly string[];
  /** The program exits at startup with any of these settings, unless a variable in `requires` is set. */
  readonly refuses?: readonly string[];
  readonly needs?: NonNullable<ImageBehaviour['needs']>;
  readonly proxy?: ProxyProgram;
  /** Its command and health check count as working, and it accepts any settings. */
  readonly alwaysWorks: boolean;
  /** The paths in its container whose files it needs later. `/` stands for the container's own files. */
  readonly data: readonly string[];
  /** Like `data`, for paths at which every machine has the same files. */
  readonly sharedData: readonly string[];
  /** The services of the cluster that replicates its data, including itself. Empty if there is none. */
  readonly peers: readonly string[];
}

/** What a container is asked to run. */
export interface ProgramInput {
  readonly argv: readonly string[];
  readonly env: readonly string[];
  /** The targets of its mounts. */
  readonly mounts: readonly string[];
  /** `CMD` with its arguments, or `CMD-SHELL` with a script. */
  readonly healthTest: readonly string[];
  /** Whether the program is a well-known server with one port, and has no settings that could open another. */
  readonly hasKnownPort: boolean;
}

/** Combines a service's program with the script of the container's image, which takes precedence. */
export function programBehaviour(
  program: ServiceProgram,
  invocation: ProgramInput,
  script: ImageBehaviour,
): ImageBehaviour {
  const { startup, stop, needs, proxy, alwaysWorks } = program;
  const delaysStart = program.startsWhenReady && script.serves?.after === undefined;
  const after = delaysStart ? 0 : startup;
  const memoryBytes =
    program.memory === 'heap' ? initialHeap(invocation.env, invocation.argv) : program.memory;
  const run = runOf(program, invocation);
  return {
    ...(delaysStart && { start: { kind: 'time', time: startup } }),
    ...(run && { run }),
    ...((alwaysWorks || !canRunHealthTest(invocation)) && {
      health: { kind: 'passes', after: script.serves?.after ?? after },
    }),
    ...(stop && { stop }),
    ...(needs && { needs }),
    ...(proxy && { proxy }),
    ...script,
    ...(memoryBytes !== undefined && { usage: { memoryBytes, ...script.usage } }),
    serves: { after, ...script.serves },
  };
}

/** How long the program runs and how it exits. Undefined if its simulated command decides that. */
function runOf(program: ServiceProgram, invocation: ProgramInput): ImageBehaviour['run'] {
  const { endsAfter, alwaysWorks, startup } = program;
  if (!alwaysWorks && refusesToStart(program, invocation))
    return { kind: 'exit', after: Math.min(second, Math.floor(startup / 2)), code: 1 };
  if (!alwaysWorks && consistsOf(invocation.argv, [selfContained])) return undefined;
  return endsAfter === undefined ? { kind: 'forever' } : { kind: 'exit', after: endsAfter, code: 0 };
}

export type Settings = Pick<ProgramInput, 'argv' | 'env' | 'mounts'>;

function refusesToStart({ requires, refuses }: ServiceProgram, settings: Settings): boolean {
  if (requires.some((name) => namesVariable(settings.env, name))) return false;
  return refuses?.some((each) => hasSetting(settings, each)) ?? requires.length > 0;
}

/** Whether there is an entry for `NAME` or `NAME_FILE`, even without a value, or the entry `NAME=VALUE`. */
function namesVariable(env: readonly string[], name: string): boolean {
  return env.some((entry) => entry === name || [name, `${name}_FILE`].includes(entry.replace(/=.*/s, '')));
}

/** @param setting `NAME` for any value but an empty one, `NAME=VALUE`, `--flag`, or the target of a mount */
export function hasSetting({ argv, env, mounts }: Settings, setting: string): boolean {
  if (setting.startsWith('/')) return mounts.some((target) => target.replace(/\/+$/, '') === setting);
  // Traefik, whose flags have dots, ignores their case.
  const plain = (flag: string): string => (flag.includes('.') ? flag.toLowerCase() : flag);
  if (setting.startsWith('-')) return argv.some((word) => plain(word.replace(/=.*/s, '')) === plain(setting));
  return env.some((entry) => (setting.includes('=') ? entry : /^([^=]+)=./s.exec(entry)?.[1]) === setting);
}

// A simulated container lacks the files, processes and secrets of the real one. Only these commands need none.
const selfContained = /^(?:\/bin\/)?(?:true|false|exit(?: \d+)?|sleep \w+|echo(?: [^$`<>]*)?)$/;
const localRequest =
  /^(?:curl|wget)(?: -[\w=-]*| \/dev\/null)* (?:http:\/\/)?(?:localhost|127\.0\.0\.1)(?::\d+)?\/?$/;

/** Whether a health check has the same result whatever the program does, as `true` has. */
export function ignoresProgram(healthTest: readonly string[]): boolean {
  return consistsOf(healthTest.slice(1), [selfContained]);
}

function canRunHealthTest({ healthTest, hasKnownPort }: ProgramInput): boolean {
  return consistsOf(healthTest.slice(1), hasKnownPort ? [selfContained, localRequest] : [selfContained]);
}

function consistsOf(argv: readonly string[], patterns: readonly RegExp[]): boolean {
  const commands = commandsOfLine(argv);
  return commands.length > 0 && commands.every((each) => patterns.some((pattern) => pattern.test(each)));
}

/** The simple commands of a command line, or of the script that it gives to a shell. */
export function commandsOfLine(argv: readonly string[]): readonly string[] {
  const script = argv.join(' ').replace(/^(?:\S*\/)?(?:ba|a)?sh -\w*c /, '');
  return script.split(/&&|[;|\n]|& /).flatMap((each) => each.trim() || []);
}
