// Runs a command line of `swarmlab` in this process, where the simulator is already compiled. A new process takes
// longer. A terminal, signals and `--processes` need one: see `test/support/built.ts`.

import process from 'node:process';
import { Readable } from 'node:stream';
import { vi } from 'vitest';
import { captured } from './captured.ts';

const entry = new URL('../../../src/cli.ts', import.meta.url);
let runs = 0;

export async function inProcess(args: readonly string[], folder = process.cwd(), input = '') {
  const [argv, cwd] = [process.argv, process.cwd()];
  // The command would leave a listener that ends this process.
  const listening = vi.spyOn(process.stdout, 'on').mockReturnThis();
  const stdin = Object.getOwnPropertyDescriptor(process, 'stdin') ?? {};
  Object.defineProperty(process, 'stdin', { value: Readable.from([input]), configurable: true });
  process.argv = [process.execPath, 'swarmlab', ...args];
  process.chdir(folder);
  try {
    return await captured(async () => {
      // The module runs the command when it is loaded, and each URL is loaded once.
      runs += 1;
      await import(`${entry}?${runs}`);
      return Number(process.exitCode);
    });
  } finally {
    Object.defineProperty(process, 'stdin', stdin);
    process.argv = argv;
    process.chdir(cwd);
    process.exitCode = undefined;
    listening.mockRestore();
  }
}
