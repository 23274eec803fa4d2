// `sqlite3`, `xan` and `html-to-markdown`: commands of the optional package just-bash. They are asynchronous and read
// the clock, so each call runs in a child process that has the world's time and randomness, and the shell waits for it.

import { bytesOfText, textOfBytes } from '../../../simulation/model/encoding/bytes.ts';
import { assert } from '../../../simulation/sim/assert.ts';
import { ToolFailure } from '../../../simulation/text/failure.ts';
import { absolute } from '../../../simulation/text/path.ts';
import type { Call } from '../../bash/shell.ts';
import { type Tool, type ToolCall, tool } from '../../bash/tools/tool.ts';

/** Contents by absolute path. */
type Files = ReadonlyMap<string, Uint8Array>;

/** What the child process, `io/just-bash-program.ts`, receives. */
export interface Request {
  readonly name: string;
  readonly args: readonly string[];
  readonly cwd: string;
  readonly input: Uint8Array;
  readonly files: Files;
}

export interface Result {
  readonly status: number;
  readonly output: Uint8Array;
  readonly errors: string;
  /** The files that the command has created or changed. */
  readonly files: Files;
}

/** Whether a command reads its standard input. If it does not, the input stays for the enclosing loop. */
type ReadsInput = (args: readonly string[], namesFile: boolean) => boolean;

const commands: Readonly<Record<string, ReadsInput>> = {
  'html-to-markdown': (_, namesFile) => !namesFile,
  xan: (args, namesFile) => args.length > 0 && !namesFile,
  // sqlite3 reads standard input if it is given a database and no SQL.
  sqlite3: (args) =>
    args.filter(
      (arg, i) => !arg.startsWith('-') && !/^-(?:cmd|separator|newline|nullvalue)$/.test(args[i - 1] ?? ''),
    ).length === 1,
};

const notFound = 127;

/** Loads Node's built-in modules. They are not imported, because the playground bundles this file too. */
const builtin = globalThis.process?.getBuiltinModule;

function isInstalled(): boolean {
  try {
    builtin('node:module')
      .createRequire(import.meta.url)
      .resolve('just-bash');
    return true;
  } catch {
    return false;
  }
}

/** A module that replaces the clock and the sources of randomness, in the child process and in the thread of SQLite. */
function determinism({ shell }: Call): string {
  const source = `
    const crypto = process.getBuiltinModule('node:crypto');
    let calls = 0;
    const bytes = (count) => crypto.createHash('shake256', { outputLength: count }).update('${shell.system.draw(2 ** 32)}/' + calls++).digest();
    crypto.randomFillSync = (view) => (new Uint8Array(view.buffer, view.byteOffset).set(bytes(view.byteLength)), view);
    Math.random = () => bytes(4).readUInt32BE() / 2 ** 32;
    Date.now = () => ${Math.floor(shell.now() / 1_000)};`;
  return `data:text/javascript,${encodeURIComponent(source)}`;
}

function runChild(call: Call, request: Request): Result {
  const { serialize, deserialize } = builtin('node:v8');
  // A source file in a checkout, and a separate entry point in the package.
  const program = ['../../../tools/io/just-bash-program.ts', '../io/just-bash-program.js']
    .map((path) => builtin('node:url').fileURLToPath(new URL(path, import.meta.url)))
    .find(builtin('node:fs').existsSync);
  assert(program !== undefined, 'the package has the program of the optional tools');
  const loader = program.endsWith('.ts') ? process.execArgv : [];
  const { status, stdout, stderr, error } = builtin('node:child_process').spawnSync(
    process.execPath,
    [...loader, '--import', determinism(call), program],
    {
      input: serialize(request),
      maxBuffer: Number.POSITIVE_INFINITY,
      env: { ...process.env, TZ: 'UTC', LC_ALL: 'en_US.UTF-8' },
    },
  );
  if (status === 0) return deserialize(stdout);
  throw new ToolFailure(
    `just-bash failed: ${error?.message ?? /^\w*Error.*/m.exec(String(stderr))?.[0] ?? 'its process was killed'}`,
  );
}

/** The files that the arguments name, also as `--option=FILE`. These commands read no others. */
function namedFiles({ args, shell }: ToolCall): Request['files'] {
  const paths = args.flatMap((arg) => [arg, arg.replace(/^--[\w-]+=/, '')]).map((name) => shell.path(name));
  const existing = paths.filter((path) => shell.files.find(path)?.kind === 'file');
  return new Map(existing.map((path) => [path, bytesOfText(shell.files.read(path))]));
}

export const optionalTools: readonly Tool[] = Object.entries(commands).map(([name, readsInput]) =>
  tool(name, {}, function* (call) {
    if (builtin === undefined)
      throw new ToolFailure(
        'not available in a browser; it runs in Node.js after: npm install just-bash',
        notFound,
      );
    if (!isInstalled())
      throw new ToolFailure('needs an optional package; install it with: npm install just-bash', notFound);
    const { args, shell } = call;
    const files = namedFiles(call);
    const reads = args.includes('-') || (!args.includes('--help') && readsInput(args, files.size > 0));
    const input = bytesOfText(reads ? yield* call.input.all() : '');
    const result = runChild(call, { name, args, cwd: shell.cwd, input, files });
    for (const [path, bytes] of result.files) {
      shell.files.makeFolder(absolute('..', path), true);
      shell.files.write(path, textOfBytes(bytes));
    }
    call.status = result.status;
    yield* call.errors.write(result.errors);
    yield* call.output.write(textOfBytes(result.output));
  }),
);
