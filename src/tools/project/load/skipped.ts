// Records which stacks of a folder are not checked, and why. A rejected stack excludes only itself and the stacks that
// depend on it.

import { isExternal } from '../../../simulation/docker/compose/convert/namespace.ts';
import { mappingAt, stringAt } from '../../../simulation/docker/compose/read.ts';
import type { Mapping } from '../../../simulation/docker/compose/value.ts';
import { readYaml } from '../../../simulation/docker/compose/yaml/read.ts';
import { attempt } from '../../../simulation/model/failure.ts';
import { inEnglish, list, type Message, msg, type Text } from '../catalogue/message.ts';
import { type Place, placeText } from './locate.ts';
import { StackRejection } from './rejection.ts';
import { type OpenStack, type StackFile, sourcesOf } from './stack-file.ts';
import { usesIn } from './variable-uses.ts';
import { namesIn } from './written.ts';

export interface SkippedStack {
  readonly stack: string;
  /**
   * `invalid`: Docker rejects the stack. `untested`: it belongs to the swarm, but could not be deployed. `unused`: it
   * is assumed not to belong to the swarm.
   */
  readonly kind: 'invalid' | 'untested' | 'unused';
  readonly place: Place;
  /** Why the stack is skipped. For an `invalid` stack, this is Docker's error. */
  readonly reason: Text;
  /** The unset variables for which the stack needs values. */
  readonly unset?: readonly string[];
  /** Set if the choice of stacks is in doubt: all stacks that were chosen, in deployment order. */
  readonly chosen?: readonly (readonly [stack: string, paths: readonly string[]])[];
  /** For an `unused` stack: entries that the user may list under `stacks:`, each instead of the stack `replaces`. */
  readonly alternatives?: readonly {
    readonly name: string;
    readonly paths: readonly string[];
    readonly replaces: string;
  }[];
}

export type WrittenStack = Omit<StackFile, 'env'>;

/** Classifies a stack that docker has rejected. It is `invalid` only if none of swarmlab's guesses can be to blame. */
export function rejectedStack(file: WrittenStack, rejection: StackRejection): SkippedStack {
  const { stack, doubt } = file;
  const { place } = rejection;
  const error = rejection.error.replace(/\s*\n\s*/g, ' ');
  const quote = [placeText(place), error].join(': ');
  const unset = variablesAt(file, place).filter((name) => rejection.unset.includes(name));
  const skipped = (kind: SkippedStack['kind'], reason: Message) => ({ stack, kind, place, reason });
  // Docker expands no variables in keys, so such a file must be a template for another program.
  const isTemplate = /^\s*[\w.-]*\$\S*:(?:\s|$)|\{\{ \w|\{%/.test(lineAt(file, place));
  if (doubt === 'undeployed' || doubt === 'compose')
    return skipped('unused', msg('rejectedAndUnused', quote));
  if (doubt === 'rendered' || isTemplate) return skipped('untested', msg('rejectedAsWritten', quote));
  if (unset.length > 0) return { ...skipped('untested', msg('rejectedWithout', list(unset), quote)), unset };
  return { stack, kind: 'invalid', place, reason: error };
}

/** The error for a folder of which no stack is left to check. It names the other invalid files too. */
export function withOtherMistakes(first: StackRejection, others: readonly SkippedStack[]): StackRejection {
  const lines = others
    .filter(({ kind }) => kind === 'invalid')
    .map(({ place, reason }) => `${placeText(place)}: ${inEnglish(reason)}`);
  return lines.length === 0 ? first : new StackRejection(first.place, [first.reason, ...lines].join('\n'));
}

/** The names of the variables in a line. */
export function variablesAt(file: WrittenStack, place: Place): readonly string[] {
  return lineAt(file, place).match(/(?<=\$\{?)\w+/g) ?? [];
}

function lineAt(file: WrittenStack, { file: path, line = 0 }: Place): string {
  const source = sourcesOf(file).find((each) => each.path === path);
  return source?.text.split('\n')[line - 1] ?? '';
}

/**
 * Returns the stacks that depend on a missing stack, directly or through others. Returns none if all stacks do, so that
 * they are checked without the missing stack.
 */
export function dependents(
  missing: readonly WrittenStack[],
  stacks: readonly OpenStack[],
): readonly SkippedStack[] {
  const gone = [...missing];
  const skipped: SkippedStack[] = [];
  for (const other of gone) {
    const needs = needsOf(other);
    for (const stack of stacks.filter((each) => !gone.includes(each) && needs(each))) {
      gone.push(stack);
      const place = stack.path === undefined ? {} : { file: stack.path };
      skipped.push({ stack: stack.stack, kind: 'untested', place, reason: msg('needsSkipped', other.stack) });
    }
  }
  return skipped.length < stacks.length ? skipped : [];
}

/**
 * Returns a test for whether a stack depends on `file`. The file may be invalid, so the test uses only the names of its
 * services, networks, secrets and configs.
 */
function needsOf(file: WrittenStack): (user: OpenStack) => boolean {
  const contents = sourcesOf(file).flatMap(({ text }) => attempt(Error, () => readYaml(text)) ?? []);
  const keys = namesIn(contents, 'services');
  const objects = contents
    .flatMap((content) => ['networks', 'secrets', 'configs'].flatMap((kind) => entriesOf(content, kind)))
    .filter(([, object]) => !isExternal(object))
    .map(([key, object]) => stringAt(object, 'name') || `${file.stack}_${key}`);
  const own = [...objects, `${file.stack}_default`, ...keys.map((key) => `${file.stack}_${key}`)];
  return ({ config, contents: written, variables }) => {
    const external = [...config.networks, ...config.secrets, ...config.configs]
      .filter(([, object]) => isExternal(object))
      .map(([key, object]) => stringAt(object, 'name') || key);
    const text = [usesIn(written).text, ...variables.values()].join(' ');
    const hosts: readonly string[] = text.match(hostName) ?? [];
    const names = [...own, ...keys.filter((key) => !config.services.has(key))];
    return external.some((name) => own.includes(name)) || hosts.some((host) => names.includes(host));
  };
}

/** A name after a scheme, a user or a key such as `DB_HOST`, before a port, or with the name of its stack. */
const hostName = /(?<=:\/\/|@|HOST=)[\w-]+(?![\w.-])|(?<![\w./-])(?:[\w-]+(?=:\d{4,5}\b)|[a-z\d-]+_[\w-]+)/g;

function entriesOf(content: Mapping, section: string): readonly (readonly [string, Mapping])[] {
  const objects = mappingAt(content, section) ?? new Map();
  return [...objects.keys()].map((key) => [key, mappingAt(objects, key) ?? new Map()]);
}
