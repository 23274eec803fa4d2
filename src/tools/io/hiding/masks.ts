// Hides values in every text that swarmlab prints or writes. The values belong to the process, as its streams do.
// A project registers its values when it is read, and a run registers a value when it first uses it (watch.ts).

import type { Plan } from '../../../lab/session/plan/plan.ts';
import { type Mask, MaskList } from './mask-list.ts';
import { isMixedCase, isOrdinary, Placeholders, placeholder } from './rules.ts';

/** A value that a run has used. It is plain data, so that a child process can pass it to its parent. */
export interface RunValue extends Pick<Mask, 'text' | 'prefix'> {
  /**
   * A `hidden` value is masked. An `ordinary` credential, such as `admin`, cannot be told from other text. A `name`
   * describes the swarm, so reports show it even if a variable has the same value.
   */
  readonly kind: 'hidden' | 'ordinary' | 'name';
  /** Set if the value is hidden because it looks generated, although it may be harmless. */
  readonly isGuess?: true;
  /** Set if the value is hidden only because it is a container's variable. A project's stack file may then show it. */
  readonly isVariable?: true;
}

/**
 * - `all`: every hidden value. A plain word of a project's stack files is hidden only after its name or flag and in
 *   comments, because a report may need that word.
 * - `replay`: for a plan. It hides such a word everywhere, but keeps join tokens and unlock keys. They follow from the
 *   seed, and a replay needs them.
 * - `project`: only a project's variables. The result does not depend on what the process has run.
 */
export type MaskScope = 'all' | 'replay' | 'project';

const swarmToken = /(SWMTKN-1-)[0-9a-z]{50}-[0-9a-z]{25}|(SWMKEY-1-)[A-Za-z0-9+/]{43}/g;
/** A comment of a stack file, which may be inside a string of JSON. */
const comment = /(?<=^|[\s"]|\\n)#(?:[^"\\\n]|\\[^n])*/g;

class Registry {
  projectMasks = new MaskList();
  /** The projects as reports show them, in lower case. */
  projectTexts = new Set<string>();
  readonly runMasks = new MaskList();
  readonly runValues = new Map<string, RunValue>();
  readonly names: string[] = [];
  readonly placeholders = new Placeholders();
  /** The values that are hidden for a better reason than their shape. */
  readonly knownSecrets = new Set<string>();
  /** The values that are hidden even where a project's stack file has them. */
  readonly credentials = new Set<string>();
  /** How often a value that is hidden only for its shape has been replaced. */
  hiddenGuesses = 0;
}

let registry = new Registry();

/** Forgets all values, for a process that runs unrelated commands one after the other. */
export function forgetValues(): void {
  registry = new Registry();
}

/** Forgets all values, but keeps the count of guesses, so that the output for several files gets one `guessNote`. */
export function startNextFile(): void {
  const { hiddenGuesses } = registry;
  forgetValues();
  registry.hiddenGuesses = hiddenGuesses;
}

/**
 * Isolates the values of a created lab, which shares its process with unrelated labs. Returns a function that runs
 * synchronous code with separate values: that code neither sees the values of the process, nor adds to them.
 * @param isClone whether to start with the values of the lab whose code is running
 */
export function separateValues(isClone = false): <R>(action: () => R) => R {
  const separate = new Registry();
  const withOwnValues = <R>(action: () => R): R => {
    const outer = registry;
    registry = separate;
    try {
      return action();
    } finally {
      registry = outer;
    }
  };
  if (!isClone) return withOwnValues;
  // A lab reads no further project, so the clone can share the project's masks and texts.
  [separate.projectMasks, separate.projectTexts] = [registry.projectMasks, registry.projectTexts];
  for (const value of runValues()) withOwnValues(() => addRunValue(value));
  return withOwnValues;
}

/** Hides a project's values. @param shownText what reports show of the project anyway, so no part of it is masked */
export function addProjectMasks(masks: readonly Mask[], shownText: string): void {
  const shown = shownText.toLowerCase();
  registry.projectTexts.add(shown);
  for (const mask of masks) if (!shown.includes(mask.text.toLowerCase())) registry.projectMasks.add(mask);
}

export function addRunValue(value: RunValue): void {
  const { kind, text, prefix, isGuess, isVariable } = value;
  const key = `${kind}\0${isGuess}\0${isVariable}\0${prefix}\0${text}`;
  if (registry.runValues.has(key)) return;
  registry.runValues.set(key, value);
  if (kind === 'name') registry.names.push(text.toLowerCase());
  if (kind !== 'hidden') return;
  if (!isGuess) registry.knownSecrets.add(text);
  if (!isVariable) registry.credentials.add(text);
  const replacement = registry.placeholders.of(text);
  registry.runMasks.add({ text, replacement, ...(prefix !== undefined && { prefix, isExact: true }) });
}

/** The values that runs have used, in the order in which they were added. */
export function runValues(): readonly RunValue[] {
  return [...registry.runValues.values()];
}

export function masked(text: string, scope: MaskScope = 'all'): string {
  const withoutProject = registry.projectMasks.apply(text);
  if (scope === 'project') return withoutProject;
  if (scope === 'replay') return withoutRunValues(withoutProject, scope);
  return withoutRunValues(withoutProject, scope)
    .replace(comment, (each) => withoutRunValues(each, 'replay'))
    .replace(swarmToken, `$1$2${placeholder}`);
}

function withoutRunValues(text: string, scope: MaskScope): string {
  return registry.runMasks.apply(
    text,
    (mask) => isShownAnyway(mask, scope),
    (mask) => {
      if (!registry.knownSecrets.has(mask.text)) registry.hiddenGuesses += 1;
    },
  );
}

export const guessNote = `Note: a word that looks like a generated password or key is shown as ${placeholder}.`;

/** Whether a word has been hidden for its shape alone. */
export function hasHiddenGuess(): boolean {
  return registry.hiddenGuesses > 0;
}

/**
 * Masks a whole output, and adds `guessNote` if a word in it is hidden for its shape alone.
 * @param render may mask parts of the text itself
 */
export function maskedOutput(
  render: () => string,
  addNote = (text: string) => `${text.trimEnd()}\n${guessNote}`,
): string {
  const before = registry.hiddenGuesses;
  const text = masked(render());
  return registry.hiddenGuesses > before ? addNote(text) : text;
}

export function maskedPage(page: string): string {
  return maskedOutput(
    () => page,
    (text) => text.replace('</footer>', ` ${guessNote}$&`),
  );
}

export function maskedPlan(plan: Plan, scope: MaskScope): Plan {
  const lines = plan.lines.map((line) => ({ ...line, type: masked(line.type, scope) }));
  return { ...plan, ...(plan.set && { set: plan.set.map((text) => masked(text, scope)) }), lines };
}

/** The members whose values are our own keywords, which a password may happen to equal. */
const keywordMembers: readonly string[] = ['swarmlab', 'what', 'change', 'kind', 'state'];

/** Masks every text in data that JSON can hold, such as a plan, of which `maskedPlan` masks only the commands. */
export function maskedTexts<T extends object>(data: T, scope: MaskScope): T {
  return JSON.parse(
    JSON.stringify(data, (key, value) =>
      typeof value === 'string' && !keywordMembers.includes(key) ? masked(value, scope) : value,
    ),
  );
}

/** The placeholder that stands for a value in all output. */
export function placeholderOf(value: string): string {
  return registry.placeholders.of(value);
}

function isShownAnyway({ text, prefix }: Mask, scope: MaskScope): boolean {
  const whole = `${prefix ?? ''}${text}`.toLowerCase();
  const hasIt = (shown: string): boolean => shown.includes(whole);
  if (registry.names.some(hasIt)) return true;
  const isCredential = registry.credentials.has(text);
  const isPlainWord = !prefix && isOrdinary(text) && !isMixedCase(text);
  return (!isCredential || (scope === 'all' && isPlainWord)) && [...registry.projectTexts].some(hasIt);
}

/** Whether a text has a hidden value, or a credential that is too ordinary to be masked. */
export function mayHaveSecret(text: string): boolean {
  const { hiddenGuesses } = registry;
  const hasHidden = masked(text) !== text;
  // Restore the count, because this masked text is never printed.
  registry.hiddenGuesses = hiddenGuesses;
  return hasHidden || ordinaryCredentials().some((each) => text.includes(each));
}

/** The credentials, such as `admin` or a number, that cannot be told from other text. */
export function ordinaryCredentials(): readonly string[] {
  return runValues().flatMap(({ kind, text }) => (kind === 'ordinary' ? text : []));
}
