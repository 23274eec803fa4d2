// The process that runs one command of just-bash: reads a request from its standard input, and prints the result.

import process from 'node:process';
import { buffer } from 'node:stream/consumers';
import { deserialize, serialize } from 'node:v8';
import type { Request, Result } from '../../lab/shell/programs/optional-tools.ts';

/** The output goes to a file, because the result of `exec` cannot hold bytes. */
const outputPath = '/dev/swarmlab-output';

const executionLimits = {
  maxLoopIterations: 100_000_000,
  maxJqIterations: 100_000_000,
  maxWorkUnits: 10_000_000_000,
  // Only for a query that does not end.
  maxSqliteTimeoutMs: 60_000,
};

// The installed package. A plain import would be bundled.
const { Bash }: typeof import('just-bash') = await import(import.meta.resolve('just-bash'));
const { name, args, cwd, input, files }: Request = deserialize(await buffer(process.stdin));
const bash = new Bash({ files: Object.fromEntries(files), cwd, executionLimits, defenseInDepth: false });

async function allFiles(): Promise<Map<string, Uint8Array>> {
  const found = new Map<string, Uint8Array>();
  for (const path of bash.fs.getAllPaths()) {
    if ((await bash.fs.lstat(path)).isFile) found.set(path, await bash.fs.readFileBuffer(path));
  }
  return found;
}

const before = await allFiles();
const { exitCode, stderr } = await bash.exec(`${name} > ${outputPath}`, {
  args: [...args],
  stdin: Buffer.from(input).toString('latin1'),
  stdinKind: 'bytes',
});
const after = await allFiles();
const changed = [...after].filter(([path, bytes]) => {
  const old = before.get(path);
  return path !== outputPath && (old === undefined || Buffer.compare(old, bytes) !== 0);
});
const result: Result = {
  status: exitCode,
  output: after.get(outputPath) ?? new Uint8Array(),
  errors: stderr.replace(/^bash: (?=[\w-]+: )/gm, ''),
  files: new Map(changed),
};
process.stdout.write(serialize(result));
