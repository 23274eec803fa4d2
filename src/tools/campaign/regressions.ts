// Reads and writes the regressions file: the counterexamples (seeds and faults of failed runs) that later tests replay
// first. It is named by `--regressions`, or by the same option of `plans` in swarmlab/testing.

import { existsSync, readFileSync } from 'node:fs';
import { dirname, relative, sep } from 'node:path';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { fileText } from '../../lab/base/file-text.ts';
import { distinctBy } from '../../lab/base/groups.ts';
import { bareJson } from '../../lab/base/json-text.ts';
import { text as checkText, list } from '../../lab/base/validate.ts';
import { parseSchedule } from '../../lab/session/faults/schedule.ts';
import { checkSeedFormat, readSeed, recordedSeed } from '../../lab/session/seed-format.ts';
import { currentProperty } from '../../lab/session/stored/old-words.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import { isSavedRace } from '../../simulation/model/races.ts';
import { isLegacySeed, plainSeed } from '../../simulation/sim/seed.ts';
import { OutputFile } from '../io/output-file.ts';
import { outputKinds } from '../io/output-kinds.ts';
import { messageOf } from '../io/session-file.ts';
import { runName } from '../sweep/run-name.ts';
import type { SavedCounterexample } from './saved.ts';

const format = 1;

interface Regression extends SavedCounterexample {
  /** The workload's path, relative to the regressions file, which can serve several workloads. */
  readonly file: string;
}

export class Regressions {
  readonly #file: OutputFile;
  readonly #workload: string;
  readonly #set: Pick<Regression, 'set'>;
  /** The option and the path, for messages. */
  readonly #name: string;
  /** The entries that the file had when it was opened. */
  readonly #entries: readonly Regression[];
  /** The entries that `saveDraft` has added, and that have yet to be replaced. */
  #drafts: readonly SavedCounterexample[] = [];

  /**
   * @param set the test's `--set` values, which are saved with each new entry
   * @throws ScenarioFailure if the file is not a regressions file, or cannot be written
   */
  constructor(path: string, workload: string, set: readonly string[] = [], option = '--regressions') {
    this.#set = set.length === 0 ? {} : { set };
    this.#file = new OutputFile(option, path, outputKinds.regressions);
    this.#workload = relative(dirname(path), workload).replaceAll(sep, '/');
    this.#name = `${option} ${path}`;
    this.#entries = existsSync(path) ? parse(fileText(readFileSync(path)), this.#name) : [];
  }

  /** The counterexamples of this workload, without duplicates. */
  get own(): readonly SavedCounterexample[] {
    const own = this.#entries.flatMap(({ file, ...saved }) => (file === this.#workload ? saved : []));
    return distinctBy(own, runName);
  }

  /** Whether the file has entries only for other workloads, as it does after this workload was renamed. */
  get isForOthers(): boolean {
    return this.#entries.length > 0 && this.own.length === 0;
  }

  /** Saves a counterexample before it is shrunk, in case the process is killed. It ignores file errors. */
  saveDraft(found: SavedCounterexample): void {
    if (this.#file.isStream) return;
    try {
      this.#drafts = [...this.#drafts, ...this.#replace([], [found])];
    } catch (error) {
      if (!(error instanceof ScenarioFailure)) throw error;
    }
  }

  /**
   * Saves counterexamples, and removes the drafts that have the same properties.
   * @returns the number of new entries, including the drafts that stay
   * @throws ScenarioFailure if the file cannot be written, or has been damaged meanwhile
   */
  save(found: readonly SavedCounterexample[]): number {
    const replaced = this.#drafts.filter((draft) =>
      found.some(({ property }) => property === draft.property),
    );
    const added = found.length === 0 ? [] : this.#replace(replaced, found);
    this.#drafts = this.#drafts.filter((draft) => !replaced.includes(draft));
    return added.length + this.#drafts.length;
  }

  /** Removes the drafts of a property whose violation has not repeated. */
  withdraw(property: string): void {
    const withdrawn = this.#drafts.filter((draft) => draft.property === property);
    if (withdrawn.length > 0) this.#replace(withdrawn, []);
    this.#drafts = this.#drafts.filter((draft) => !withdrawn.includes(draft));
  }

  /**
   * Removes and adds entries. It reads the file again first, because another process may have added entries.
   * @returns the counterexamples of `found` that were new
   */
  #replace(
    removed: readonly SavedCounterexample[],
    found: readonly SavedCounterexample[],
  ): readonly SavedCounterexample[] {
    const isEntryOf = (entry: Regression, saved: SavedCounterexample): boolean =>
      entry.file === this.#workload && runName(entry) === runName(saved);
    let added: readonly SavedCounterexample[] = [];
    this.#file.update((bytes) => {
      const entries = parse(fileText(bytes), this.#name);
      const kept = entries.filter((entry) => !removed.some((each) => isEntryOf(entry, each)));
      added = found.filter((each) => !kept.some((entry) => isEntryOf(entry, each)));
      if (added.length === 0 && kept.length === entries.length) return undefined;
      return textOf([...kept, ...added.map((each) => ({ file: this.#workload, ...this.#set, ...each }))]);
    });
    return added;
  }
}

function textOf(entries: readonly Regression[]): string {
  // The entries of earlier releases stay as they were written.
  const counterexamples = entries.map((each) => ({
    ...each,
    ...(isLegacySeed(each.seed) ? { seed: plainSeed(each.seed) } : recordedSeed(each.seed)),
  }));
  return `${JSON.stringify({ swarmlab: 'regressions', format, counterexamples }, undefined, 2)}\n`;
}

function parse(text: string, name: string): readonly Regression[] {
  if (text.trim() === '') return [];
  const problem = (what: string): ScenarioFailure => new ScenarioFailure(`${name}: ${what}`);
  let data: unknown;
  try {
    data = JSON.parse(bareJson(text));
  } catch (error) {
    throw problem(`it is not JSON (${messageOf(error)}): repair it, or name another file`);
  }
  if (!isRecord(data) || data.swarmlab !== 'regressions')
    throw problem('it is not a file of counterexamples: name a new file, such as regressions.json');
  if (Number(data.format) !== format)
    throw problem(`it has format ${String(data.format)}, and this release reads ${format}: upgrade swarmlab`);
  if (!Array.isArray(data.counterexamples)) throw problem('"counterexamples" must be a list');
  return data.counterexamples.map((entry: unknown, i) => {
    const {
      file,
      property = '',
      seed,
      seedFormat,
      faults,
      hit,
      targets,
      spare,
      races,
      set,
      managers,
      workers,
    } = isRecord(entry) ? entry : {};
    const place = `counterexample ${i + 1}`;
    if (typeof file !== 'string' || typeof faults !== 'string' || !['string', 'number'].includes(typeof seed))
      throw problem(`${place} needs "file", "seed" and "faults"`);
    parseSchedule(`${name}: ${place}`, faults);
    if (seedFormat !== undefined) checkSeedFormat(`${name}: ${place}: "seedFormat"`, seedFormat);
    if (hit !== undefined && !isRecord(hit)) throw problem(`${place}: "hit" must map machines to services`);
    const services = hit && Object.fromEntries(Object.entries(hit).map(([name, to]) => [name, String(to)]));
    const selectors = (key: string, value: unknown): readonly string[] => {
      if (Array.isArray(value) && value.every((each) => typeof each === 'string')) return value;
      throw problem(`${place}: "${key}" must be a list of machines or labels, such as ["zone=a"]`);
    };
    if (set !== undefined) list(checkText)(`${name}: ${place}: "set"`, set);
    return {
      file,
      ...(Array.isArray(set) && { set: set.map(String) }),
      property: currentProperty(String(property)),
      seed: readSeed(String(seed), seedFormat),
      faults,
      ...(Array.isArray(races) && { races: races.filter(isSavedRace) }),
      ...(services && { hit: services }),
      ...(targets !== undefined && { targets: selectors('targets', targets) }),
      ...(spare !== undefined && { spare: selectors('spare', spare) }),
      ...(typeof managers === 'number' && typeof workers === 'number' && { managers, workers }),
    };
  });
}
