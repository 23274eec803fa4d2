// What is known or assumed about the program of a service. Unlike the script of an image, it applies whatever tag
// the service runs, and it leaves the result to a command or a health check that can be run.

import { second } from '../duration.ts';
import type { ProxyProgram } from '../proxy/types.ts';
import { initialHeap } from './heap.ts';
import type { ImageBehaviour } from './image-behaviour.ts';

/** Durations are microseconds. */
export interface ServiceProgram {
  /** From its start to its first response. */
  readonly startup: number;
  /** Its image has a `HEALTHCHECK` of unknown settings, so its task starts only when it responds. */
  readonly startsWhenReady: boolean;
  readonly stop?: NonNullable<ImageBehaviour['stop']>;
  /** The bytes that it uses, or `heap` for the initial heap that its options set. */
  readonly memory?: number | 'heap';
  /** It is a job, and exits with 0 after this time. */
  readonly endsAfter?: number;
  /** It exits at startup unless one of these variables is set. Empty if it needs none. */
  readonly requires: readonly string[];
  readonly needs?: NonNullable<ImageBehaviour['needs']>;
  readonly proxy?: ProxyProgram;
  /** Its command and health check count as working, and it requires no variable. */
  readonly alwaysWorks: boolean;
  /** The paths in its container whose files it needs later. `/` stands for the container's own files. */
  readonly data: readonly string[];
  /** The same, for paths at which every machine has the same files. */
  readonly sharedData: readonly string[];
  /** The services of the cluster that replicates its data, including itself. Empty if there is none. */
  readonly peers: readonly string[];
}

/** What a container is asked to run. */
export interface ProgramInput {
  readonly argv: readonly string[];
  readonly env: readonly string[];
  /** `CMD` with its arguments, or `CMD-SHELL` with a script. */
  readonly healthTest: readonly string[];
  /** It is a well-known server with one port, and has no settings that could open another. */
  readonly hasKnownPort: boolean;
}

/** @param script that of the container's image, which takes precedence */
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
    ...((alwaysWorks || !canRunHealthTest(invocation)) && { health: { kind: 'passes', after } }),
    ...(stop && { stop }),
    ...(needs && { needs }),
    ...(proxy && { proxy }),
    ...script,
    ...(memoryBytes !== undefined && { usage: { memoryBytes, ...script.usage } }),
    serves: { after, ...script.serves },
  };
}

/** Undefined if the command decides. */
function runOf(
  { requires, endsAfter, alwaysWorks, startup }: ServiceProgram,
  { argv, env }: ProgramInput,
): ImageBehaviour['run'] {
  const isSet = (name: string): boolean => env.some((entry) => entry.replace(/(?:_FILE)?=.*/s, '') === name);
  if (!alwaysWorks && requires.length > 0 && !requires.some(isSet))
    return { kind: 'exit', after: Math.min(second, Math.floor(startup / 2)), code: 1 };
  if (!alwaysWorks && consistsOf(argv, [selfContained])) return undefined;
  return endsAfter === undefined ? { kind: 'forever' } : { kind: 'exit', after: endsAfter, code: 0 };
}

// A simulated container lacks the files, processes and secrets of the real one. Only these commands need none.
const selfContained = /^(?:\/bin\/)?(?:true|false|exit(?: \d+)?|sleep \w+|echo(?: [^$`<>]*)?)$/;
const localRequest =
  /^(?:curl|wget)(?: -[\w=-]*| \/dev\/null)* (?:http:\/\/)?(?:localhost|127\.0\.0\.1)(?::\d+)?\/?$/;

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
