// The text tools of scripts, `grep`, `sed`, `awk`, `jq` and their like, as just-bash has them. One runs at a time, from its whole input to its
// whole output, and no virtual time passes meanwhile. Part of the rim: they are asynchronous.

import { Bash, getCommandNames } from 'just-bash';
import { bytesOfText } from '../../model/bytes.ts';
import { until } from './bash/processes.ts';
import type { Call, Program, System } from './bash/shell.ts';
import { isPerl, perlGrep } from './programs/perl-grep.ts';
import { ToolFiles } from './tool-files.ts';
import { argumentsFor, readsInput } from './tool-input.ts';

/** Those that the lab has itself. */
const own: ReadonlySet<string> = new Set(
  `alias bash cat clear curl date echo env false head help history hostname ls printf pwd sh sleep time timeout touch
  true unalias which whoami xargs`.split(/\s+/),
);

/** These need Node.js, so the playground could not run them; `sqlite3` also reads the host's clock. */
const unportable: ReadonlySet<string> = new Set('gunzip gzip sqlite3 tar xan yq zcat'.split(' '));

const endless = Number.POSITIVE_INFINITY;
const executionLimits = {
  maxLoopIterations: 100_000_000,
  maxExecutionTimeMs: endless,
  maxAwkIterations: 10_000_000,
  maxSedIterations: 10_000_000,
  maxJqIterations: 100_000_000,
  maxWorkUnits: 10_000_000_000,
};

/** What a tool has left. */
interface Printed {
  readonly output: string;
  readonly errors: string;
  readonly status: number;
}

interface Tool {
  readonly bash: Bash;
  readonly files: ToolFiles;
}

export class Tools {
  readonly names: readonly string[] = getCommandNames().filter(
    (name) => !own.has(name) && !unportable.has(name),
  );
  #tool: Tool | undefined;
  /** What is to be run, in that order. */
  readonly #queue: (() => Promise<void>)[] = [];

  program(name: string): Program {
    const queue = this.#queue;
    const run = (call: Call, input: string): Promise<Printed> => this.#run(name, call, input);
    return function* (call) {
      if (name === 'grep' && isPerl(call.args)) return yield* perlGrep(call);
      const input = readsInput(name, call) ? yield* call.input.all() : '';
      const args = argumentsFor(name, call.args);
      const ended: PromiseSettledResult<Printed>[] = [];
      queue.push(async () => {
        ended.push(...(await Promise.allSettled([run({ ...call, args }, input)])));
      });
      yield until(() => ended.length > 0);
      const [end] = ended;
      if (end?.status !== 'fulfilled') throw end?.reason;
      const { output, errors, status } = end.value;
      yield* call.errors.write(errors);
      yield* call.output.write(output);
      return status;
    };
  }

  /** Whether a tool waits to run. Loops check this first, because an `await` at every event is slow. */
  get isWaiting(): boolean {
    return this.#queue.length > 0;
  }

  /** Runs the tool that has waited longest. */
  async runNext(): Promise<void> {
    await this.#queue.shift()?.();
  }

  async #run(name: string, { shell, args, env }: Call, input: string): Promise<Printed> {
    this.#tool ??= createTool(shell.files);
    const { bash, files } = this.#tool;
    files.tree = shell.files;
    const result = await bySeed(shell.system, () =>
      bash.exec(`${name} > ${ToolFiles.output}`, {
        args: [...args],
        cwd: shell.cwd,
        env: Object.fromEntries(env),
        replaceEnv: true,
        stdin: Array.from(bytesOfText(input), (byte) => String.fromCharCode(byte)).join(''),
        stdinKind: 'bytes',
      }),
    );
    const errors = result.stderr.replace(/^bash: (?=\w+: )/gm, '');
    return { output: files.takePrinted(), errors, status: result.exitCode };
  }
}

/**
 * Lets a tool draw by the seed and see the time of the world: `rand()` of awk, `now` of jq. They take both from JavaScript, and nothing else
 * runs meanwhile.
 */
async function bySeed<R>({ draw, now }: System, act: () => Promise<R>): Promise<R> {
  const real = { random: Math.random, now: Date.now };
  Math.random = () => draw(2 ** 32) / 2 ** 32;
  Date.now = () => Math.floor(now() / 1_000);
  try {
    return await act();
  } finally {
    Math.random = real.random;
    Date.now = real.now;
  }
}

function createTool(tree: ToolFiles['tree']): Tool {
  const files = new ToolFiles(tree);
  // What guards a machine against its scripts: these tools reach none.
  return { files, bash: new Bash({ fs: files, cwd: '/', executionLimits, defenseInDepth: false }) };
}
