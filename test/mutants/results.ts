// Saves each result as it comes, so that an interrupted measurement resumes where it stopped.

import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { hashOf, root } from './sources.ts';

const folder = join(root, 'build/mutants/results');

/** A file of results, one JSON line each. */
export class SavedResults<Result> {
  readonly #path: string;
  readonly #results = new Map<string, Promise<Result>>();

  /** @param inputs everything that the results depend on; other inputs get another file */
  constructor(name: string, inputs: string | object) {
    this.#path = join(folder, `${name}-${hashOf(inputs).slice(0, 12)}.jsonl`);
    mkdirSync(folder, { recursive: true });
    const text = existsSync(this.#path) ? readFileSync(this.#path, 'utf8') : '';
    // A line that was cut off lacks the final tab, which JSON escapes everywhere else.
    for (const line of text.split('\n').filter((each) => each.endsWith('\t'))) {
      const [key, result]: [string, Result] = JSON.parse(line);
      this.#results.set(key, Promise.resolve(result));
    }
  }

  has(key: string): boolean {
    return this.#results.has(key);
  }

  /** The saved result, or else that of `measure`. */
  get(key: string, measure: () => Promise<Result>): Promise<Result> {
    const result =
      this.#results.get(key) ??
      measure().then((measured) => {
        appendFileSync(this.#path, `\n${JSON.stringify([key, measured])}\t`);
        return measured;
      });
    this.#results.set(key, result);
    return result;
  }
}
