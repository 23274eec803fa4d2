// A child process that answers requests, and that a mutant may crash or hang.

import { type ChildProcess, fork, type Serializable } from 'node:child_process';
import { hangSignal, heapFlags } from './cpu-limit.ts';

/** How a process ended without answering. */
export interface Death {
  readonly death: 'crash' | 'hang';
  readonly message: string;
}

/** These come from the user or the operating system, and say nothing about a mutant. */
const foreignSignals: readonly (string | null)[] = ['SIGHUP', 'SIGINT', 'SIGKILL', 'SIGTERM'];

export class Child<Request extends Serializable, Reply> {
  readonly #process: ChildProcess;
  readonly #ended: Promise<Death | Error>;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(program: string) {
    this.#process = fork(program, {
      execArgv: heapFlags,
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    });
    let stderr = '';
    this.#process.stderr?.setEncoding('utf8').on('data', (text: string) => {
      stderr += text;
    });
    this.#ended = new Promise((resolve) => {
      this.#process.once('close', (code, signal) => {
        const [message = `it exits with ${signal ?? code}`] =
          /^(?:\w*Error|FATAL ERROR)\b.*/m.exec(stderr) ?? [];
        if (foreignSignals.includes(signal)) resolve(new Error(`a process was ended by ${signal}`));
        else if (signal === hangSignal) resolve({ death: 'hang', message: 'it exceeds its CPU time' });
        else resolve({ death: 'crash', message });
      });
    });
  }

  /**
   * Requests are answered one at a time.
   * @throws Error if the process is killed from outside
   */
  async ask(request: Request): Promise<Reply | Death> {
    const answer = this.#queue.then(() => {
      const reply = new Promise<Reply>((resolve) => this.#process.once('message', resolve));
      // Sending fails if the process has ended, which `#ended` reports.
      this.#process.send(request, () => {});
      return Promise.race([reply, this.#ended]);
    });
    this.#queue = answer;
    const result = await answer;
    if (result instanceof Error) throw result;
    return result;
  }

  async close(): Promise<void> {
    this.#process.kill('SIGKILL');
    await this.#ended;
  }
}
