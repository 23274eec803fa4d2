// Finds the line that makes docker reject a stack. Docker's messages have no common form, so the search does not parse
// them. It removes one key after another, and checks whether the error disappears or changes.

import { LineCounter, parseDocument } from 'yaml';
import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { listOf } from '../../../lab/base/wording.ts';
import { isMapping, isSequence, type Mapping, type Value } from '../../../simulation/docker/compose/value.ts';
import { strayCharacterIn } from '../../../simulation/docker/compose/yaml/stray-characters.ts';
import { type KeyPath, locator, type Place, placeText } from './locate.ts';
import type { UnsetVariable } from './variables.ts';
import type { Source } from './written.ts';

/** A file has a mistake, such as one for which docker rejects the stack. The message starts with the place. */
export class StackRejection extends ScenarioFailure {
  readonly place: Place;
  /** The message without the place. */
  readonly reason: string;
  /** The reason without advice. */
  readonly error: string;
  /** The unset variables that got invented values (stand-ins), which may have caused the error. */
  readonly unset: readonly string[];

  constructor(place: Place, error: string, unset: readonly UnsetVariable[] = []) {
    const names = unset.filter(({ standIn }) => standIn !== undefined).map(({ name }) => name);
    const hint = `\nNot set: ${listOf(names, 10)}. Export the values, or pass --env-file.`;
    const reason = error + (names.length === 0 ? '' : hint);
    super([placeText(place), reason].filter((part) => part !== '').join(': '));
    this.place = place;
    this.reason = reason;
    this.error = error;
    this.unset = names;
  }
}

/** Names a stray character in a rejected file. Docker's message does not, and an editor may not show it. */
export function invisibleMistake(sources: readonly Source[], error: string): StackRejection | undefined {
  for (const { path, text } of sources) {
    const stray = strayCharacterIn(text);
    if (stray)
      return new StackRejection(
        { ...(path !== undefined && { file: path }), line: stray.line },
        `${error}\n${stray.hint}`,
      );
  }
  return undefined;
}

/**
 * Locates a YAML syntax error. Prefers the `yaml` package's line, as Docker's parser names an earlier line, or none.
 */
export function syntaxErrorPlace({ path, text }: Source, error: string): Place {
  const lineCounter = new LineCounter();
  const [own] = parseDocument(text, { lineCounter }).errors;
  const line = own?.linePos?.[0].line ?? Number(/\bline (\d+)/.exec(error)?.[1] ?? lineOfAlias(text, error));
  return {
    ...(path !== undefined && { file: path }),
    line: Math.min(line, text.trimEnd().split('\n').length),
  };
}

function lineOfAlias(text: string, error: string): number {
  const [, anchor] = /anchor '(.*)'/.exec(error) ?? [];
  return anchor === undefined ? 1 : text.slice(0, text.indexOf(`*${anchor}`)).split('\n').length;
}

/** A search yields edited files, and receives docker's error for them, or undefined if docker accepts them. */
export type Search<Result> = Generator<readonly Mapping[], Result, string | undefined>;

/** How well the removal of a key explains the error. Lower is better. */
const ranks = { accepted: 0, otherError: 1, causedByRemoval: 2 } as const;
const causedByRemoval =
  /undefined (?:volume|network|secret|config)|no image specified|is required|version mismatched/;

interface Suspect {
  readonly source: number;
  readonly path: KeyPath;
  readonly rank: number;
}

/** @param contents the parsed `sources` */
export function* searchCause(
  sources: readonly Source[],
  contents: readonly Mapping[],
  error: string,
): Search<Place> {
  const suspects: Suspect[] = [];
  // Compare errors without their list indexes, because removing an item changes the indexes of later items.
  const withoutIndexes = (text: string): string => text.replace(/(?<=[.[])\d+\b/g, '');
  function* examine(source: number, children: Children, path: KeyPath, inherited: number): Search<void> {
    for (const group of groupsOf(children)) {
      const keys = new Set(group.map(([key]) => key));
      const after = yield contents.map((content, i) =>
        i === source ? withoutKeys(content, path, keys) : content,
      );
      if (after !== undefined && withoutIndexes(after) === withoutIndexes(error)) continue;
      const [only] = group;
      if (only === undefined || group.length > 1) {
        yield* examine(source, group, path, inherited);
        continue;
      }
      const [key, child] = only;
      const at = [...path, key];
      const isCaused = after !== undefined && causedByRemoval.test(after) && !causedByRemoval.test(error);
      const own = after === undefined ? ranks.accepted : ranks.otherError;
      const rank = isCaused ? ranks.causedByRemoval : Math.min(own, inherited);
      yield* examine(source, childrenOf(child), at, rank);
      suspects.push({ source, path: at, rank });
    }
  }
  for (const [source, content] of [...contents.entries()].reverse())
    yield* examine(source, childrenOf(content), [], ranks.causedByRemoval);
  // Among equal ranks, blame a top-level definition first, then a service, and last the `version` key.
  const order = ({ path }: Suspect): number => ['services', 'version'].indexOf(String(path[0]));
  const [{ source = 0, path = [] } = {}] = suspects.sort((a, b) => a.rank - b.rank || order(a) - order(b));
  return locator(sources.slice(source, source + 1))(path)?.place ?? {};
}

type Children = readonly (readonly [key: KeyPath[number], child: Value])[];
type Keys = ReadonlySet<KeyPath[number]>;

function childrenOf(value: Value): Children {
  return isMapping(value) || isSequence(value) ? [...value.entries()] : [];
}

/** Each step loads the whole file, so more keys than this are left out by halves, and not one by one. */
const maxSingleKeys = 24;

function groupsOf(children: Children): readonly Children[] {
  if (children.length <= maxSingleKeys) return children.map((child) => [child]);
  const middle = Math.floor(children.length / 2);
  return [children.slice(0, middle), children.slice(middle)];
}

/** Removes keys from the mapping or the sequence at a path. */
function withoutKeys(mapping: Mapping, [step, ...rest]: KeyPath, keys: Keys): Mapping {
  return new Map(
    [...mapping].flatMap(([name, value]): readonly (readonly [string, Value])[] => {
      if (name === step) return [[name, without(value, rest, keys)]];
      if (step !== undefined || !keys.has(name)) return [[name, value]];
      // A service needs an image, so it gets a valid one instead.
      return name === 'image' ? [[name, 'image']] : [];
    }),
  );
}

function without(value: Value, path: KeyPath, keys: Keys): Value {
  if (isMapping(value)) return withoutKeys(value, path, keys);
  if (!isSequence(value)) return value;
  const [index, ...rest] = path;
  if (index === undefined) return value.filter((_, i) => !keys.has(i));
  return value.map((item, i) => (i === index ? without(item, rest, keys) : item));
}
