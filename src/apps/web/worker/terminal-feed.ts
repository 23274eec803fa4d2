// Keeps the page's terminals and file list in step with the run and the moment that are shown.

import type { ToPage, UserFile } from '../protocol.ts';
import type { Run } from './run.ts';

export class TerminalFeed {
  readonly #post: (message: ToPage) => void;
  #run: Run | undefined;
  /** How much of each machine's transcript the page shows. */
  readonly #offsets = new Map<string, number>();
  /** Machines whose screens also show the output of a query: a read-only command in the past, which is not recorded. */
  readonly #withQueries = new Set<string>();
  readonly #prompts = new Map<string, string | undefined>();
  #files: readonly UserFile[] = [];

  constructor(post: (message: ToPage) => void) {
    this.#post = post;
  }

  /** Sends what has changed. @param now the moment that is shown */
  update(run: Run, now: number): void {
    if (run !== this.#run) this.#switchTo(run);
    for (const [machine, transcript] of run.transcripts) {
      const from = this.#offsets.get(machine) ?? 0;
      const to = transcript.offsetAt(now);
      if (to === from) continue;
      // Progress output moves the cursor up, so it cannot continue below the output of a query.
      const all = this.#withQueries.delete(machine) || to < from;
      this.#offsets.set(machine, to);
      this.#post({ kind: 'output', machine, text: transcript.slice(all ? 0 : from, to), all });
    }
    for (const { name: machine } of run.swarm.machines) {
      // In the past, always show a prompt, because the user can type a command there even if the terminal was busy.
      const prompt = now < run.now ? run.shellPromptAt(machine, now) : run.terminals.promptOf(machine);
      if (this.#prompts.has(machine) && this.#prompts.get(machine) === prompt) continue;
      this.#prompts.set(machine, prompt);
      this.#post({ kind: 'prompt', machine, prompt });
    }
    const { files } = run;
    const isSame = ({ name, text }: UserFile, i: number) =>
      name === this.#files[i]?.name && text === this.#files[i].text;
    if (files.length === this.#files.length && files.every(isSame)) return;
    this.#files = files;
    this.#post({ kind: 'files', files });
  }

  /** Shows the output of a query, which is valid only for the moment that is shown. */
  showQuery(machine: string, text: string): void {
    this.#withQueries.add(machine);
    this.#post({ kind: 'output', machine, text, all: false });
  }

  /** Clears the screens that show the output of queries. The next `update` redraws them. */
  dropQueries(): void {
    for (const machine of this.#withQueries) this.#clear(machine);
  }

  #switchTo(run: Run): void {
    this.#run = run;
    this.#prompts.clear();
    for (const machine of new Set([...this.#offsets.keys(), ...this.#withQueries])) this.#clear(machine);
  }

  #clear(machine: string): void {
    this.#offsets.delete(machine);
    this.#withQueries.delete(machine);
    this.#post({ kind: 'output', machine, text: '', all: true });
  }
}
