// The file of `--regressions`: counterexamples that every later campaign runs before its seeds.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, relative, sep } from 'node:path';
import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { fileText } from '../../../lab/base/file-text.ts';
import { isRecord } from '../../../lab/base/validate.ts';
import { parseSchedule } from '../../../lab/session/faults/schedule.ts';
import { checkWritable, messageOf } from '../../../tools/io/session-file.ts';
import { type RunIdentity, runName } from '../../../tools/sweep/run-name.ts';

const format = 1;

export interface Regression extends RunIdentity {
  /** The workload, relative to the file, which can serve several. */
  readonly file: string;
  /** What it has violated. It is for the reader: a run is judged by the properties of its campaign. */
  readonly property: string;
}

export class Regressions {
  readonly #path: string;
  readonly #workload: string;
  readonly #entries: readonly Regression[];

  /** @throws ScenarioFailure if the file is something else, or cannot be written */
  constructor(path: string, workload: string) {
    checkWritable(path, '--regressions');
    this.#path = path;
    this.#workload = relative(dirname(path), workload).replaceAll(sep, '/');
    this.#entries = existsSync(path) ? parse(fileText(readFileSync(path)), path) : [];
  }

  /** The names of the workload's saved runs. */
  get runs(): readonly string[] {
    return [...new Set(this.#entries.filter(({ file }) => file === this.#workload).map(runName))];
  }

  /** Whether all its entries are for other workloads, as after this one was renamed. */
  get isForOthers(): boolean {
    return this.#entries.length > 0 && this.runs.length === 0;
  }

  /** @returns how many were new */
  add(found: readonly Omit<Regression, 'file'>[]): number {
    const { runs } = this;
    const added = found
      .filter((each) => !runs.includes(runName(each)))
      .map(({ property, seed, faults }) => ({ file: this.#workload, property, seed, faults }));
    if (added.length === 0) return 0;
    const content = { swarmlab: 'regressions', format, counterexamples: [...this.#entries, ...added] };
    writeFileSync(this.#path, `${JSON.stringify(content, undefined, 2)}\n`);
    return added.length;
  }
}

function parse(text: string, path: string): readonly Regression[] {
  if (text.trim() === '') return [];
  const problem = (what: string): ScenarioFailure => new ScenarioFailure(`--regressions ${path}: ${what}`);
  let data: unknown;
  try {
    data = JSON.parse(text);
  } catch (error) {
    throw problem(`it is not JSON (${messageOf(error)}): repair it, or name another file`);
  }
  if (!isRecord(data) || data.swarmlab !== 'regressions')
    throw problem('it is not a file of counterexamples: name a new file, such as regressions.json');
  if (Number(data.format) !== format)
    throw problem(`it has format ${String(data.format)}, and this release reads ${format}: upgrade swarmlab`);
  if (!Array.isArray(data.counterexamples)) throw problem('"counterexamples" must be a list');
  return data.counterexamples.map((entry: unknown, i) => {
    const { file, property = '', seed, faults } = isRecord(entry) ? entry : {};
    const place = `counterexample ${i + 1}`;
    if (typeof file !== 'string' || typeof faults !== 'string' || !['string', 'number'].includes(typeof seed))
      throw problem(`${place} needs "file", "seed" and "faults"`);
    parseSchedule(`--regressions ${path}: ${place}`, faults);
    return { file, property: String(property), seed: String(seed), faults };
  });
}
