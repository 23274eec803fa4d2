// GNU xargs. It starts each command as soon as its arguments have arrived.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { readEscapes } from '../../../simulation/text/escapes.ts';
import { ToolFailure } from '../../../simulation/text/failure.ts';
import type { Options } from '../../../simulation/text/options.ts';
import { startShell } from '../lifecycle.ts';
import { type Process, until } from '../processes.ts';
import { runWords } from '../simple-command.ts';
import { TextInput } from '../streams.ts';
import { LineReader } from './line-reader.ts';
import { type ToolCall, tool } from './tool.ts';

/** The arguments in a line, with quotes and backslashes removed. @param isWhole blanks do not separate arguments */
function argumentsIn(line: string, isWhole: boolean): readonly string[] {
  const quoted = /"([^"]*)"|'([^']*)'|\\(.)/gs;
  const stray = /["']/.exec(line.replace(quoted, ''))?.[0];
  if (stray !== undefined) {
    const kind = stray === '"' ? 'double' : 'single';
    throw new ToolFailure(
      `unmatched ${kind} quote; by default quotes are special to xargs unless you use the -0 option`,
    );
  }
  const words = line.match(isWhole ? /[^ \t].*/gs : /(?:"[^"]*"|'[^']*'|\\.|[^ \t"'\\])+/gs) ?? [];
  return words.map((word) => word.replace(quoted, '$1$2$3'));
}

function delimiterOf(options: Options): string | undefined {
  const name = options.last('0', 'd');
  if (name !== 'd') return name && '\0';
  const { text } = readEscapes(options.value('d') ?? '', '\\');
  if (text.length !== 1) throw new ToolFailure(`invalid input delimiter specification ${options.value('d')}`);
  return text;
}

class Runner {
  /** A command failed in a way that ends xargs. */
  isStopped = false;
  hasStarted = false;
  readonly #call: ToolCall;
  readonly #running = new Set<Process>();
  readonly #maxRunning: number;

  constructor(call: ToolCall) {
    this.#call = call;
    this.#maxRunning = (call.options.integer('P') ?? 1) || Number.POSITIVE_INFINITY;
  }

  *start(words: readonly string[]): Fiber<void> {
    const { shell, options, errors } = this.#call;
    if (this.isStopped) return;
    this.hasStarted = true;
    if (options.has('t')) errors.print(`${words.join(' ')}\n`);
    const descriptors = shell.descriptors.copy();
    if (!options.has('a')) descriptors.set(0, new TextInput(''));
    this.#running.add(startShell(shell, (inner) => runWords(inner, words, true), { descriptors }));
    yield* this.waitForFewerThan(this.#maxRunning);
  }

  *waitForFewerThan(count: number): Fiber<void> {
    while (this.#running.size >= count) {
      yield until(() => [...this.#running].some(({ status }) => status !== undefined));
      for (const child of this.#running) {
        const { status } = child;
        if (status === undefined) continue;
        this.#running.delete(child);
        this.#call.shell.proc.adoptStatus(child);
        if (status === 0 || this.isStopped) continue;
        this.isStopped = status === 255 || status === 126 || status === 127;
        this.#call.status = status === 255 ? 124 : this.isStopped ? status : 123;
        if (status === 255) this.#call.report('a command exited with status 255; aborting', 124);
      }
    }
  }

  killAll(): void {
    for (const child of this.#running) child.kill('TERM');
  }
}

const table = `0,null d,delimiter= a,arg-file= I= i,replace=? n,max-args= L= l,max-lines=? P,max-procs= r,no-run-if-empty t,verbose`;

export const xargs = tool('xargs', { options: table, stopAtOperand: true }, function* (call) {
  const { options } = call;
  const command = call.operands.length === 0 ? ['echo'] : call.operands;
  // These options exclude each other and the last one wins, except that `-n 1` leaves `-I` in force.
  const mode = options.last(
    'I',
    'i',
    'L',
    'l',
    ...(options.has('I', 'i') && options.integer('n') === 1 ? [] : ['n']),
  );
  const marker = mode === 'I' || mode === 'i' ? (options.value(mode) ?? '{}') : undefined;
  const maxArguments = mode === 'n' ? options.integer('n', 1) : undefined;
  const maxLines = mode === 'L' || mode === 'l' ? (options.integer(mode, 1) ?? 1) : undefined;
  const delimiter = delimiterOf(options);
  const reader = new LineReader(call.open(options.value('a') ?? '-'));
  const runner = new Runner(call);
  let [pending, lines]: [string[], number] = [[], 0];
  function* flush(): Fiber<void> {
    yield* runner.start([...command, ...pending]);
    [pending, lines] = [[], 0];
  }
  try {
    while (!runner.isStopped) {
      const line = yield* reader.next(delimiter);
      if (line === undefined) break;
      const items = delimiter === undefined ? argumentsIn(line, marker !== undefined) : [line];
      for (const item of items) {
        if (marker !== undefined) yield* runner.start(command.map((word) => word.split(marker).join(item)));
        else if (pending.push(item) === maxArguments) yield* flush();
      }
      // A blank at the end of a line continues it.
      if (items.length > 0 && (delimiter !== undefined || !/[ \t]$/.test(line)) && ++lines === maxLines)
        yield* flush();
    }
    if (pending.length > 0 || (!runner.hasStarted && marker === undefined && !options.has('r')))
      yield* flush();
    yield* runner.waitForFewerThan(1);
  } finally {
    runner.killAll();
  }
});
