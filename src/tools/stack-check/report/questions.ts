// Folds the warnings of a check under the guesses on which they rest.

import { type Group, groupsOf } from '../../../lab/base/groups.ts';
import { type Finding, type Guess, occurrences } from '../finding.ts';
import type { Change } from '../fixes/change.ts';

/** One kind of guess, such as that images have no health check of their own. */
export interface Question<F extends Finding> {
  readonly guesses: readonly Guess[];
  /** The changes to `swarmlab.yml` that say otherwise. */
  readonly corrections: readonly Change[];
  /** Set if the guesses are about several paths in one folder, which one setting covers. */
  readonly folder: string | undefined;
  readonly findings: Group<F>;
}

/**
 * Each warning belongs to that of its guesses on which the most warnings rest.
 * @param warnings worst first, and so are the questions
 */
export function questionsOf<F extends Finding>(warnings: readonly F[]): readonly Question<F>[] {
  const topics = warnings.flatMap((finding) => [...new Set(finding.guesses.map(topicOf))]);
  const weight = (topic: string): number => topics.filter((other) => other === topic).length;
  const mainTopic = ({ guesses }: Finding): string | undefined =>
    guesses.map(topicOf).sort((a, b) => weight(b) - weight(a))[0];
  return groupsOf(warnings, mainTopic).map((findings) => {
    const all = occurrences<Finding>(findings).flatMap(({ guesses }) => guesses);
    const own = all.filter((guess) => topicOf(guess) === mainTopic(findings[0]));
    const guesses = groupsOf(own, ({ correction }) => correction).map(([first]) => first);
    const changes = guesses.map(({ correction }) => correction);
    const folder = commonFolder(changes);
    const corrections =
      folder === undefined
        ? changes
        : changes.slice(0, 1).map(({ value }) => ({ at: ['storage', folder], value }));
    return { guesses, corrections, folder, findings };
  });
}

/** Paths with this many leading folders in common are taken to be on one file system, as below `/mnt/data`. */
const mountDepth = 2;

function topicOf({ correction: { at, value }, message }: Guess): string {
  const [setting, name = '', key] = at;
  if (setting === 'storage') return JSON.stringify([setting, value, foldersOf(name)[0]]);
  if (setting === 'accept') return JSON.stringify([setting, message.id]);
  return JSON.stringify([setting, key]);
}

/** Empty for the name of a volume. */
function foldersOf(name: string): readonly string[] {
  return name.startsWith('/') ? name.split('/').slice(1) : [];
}

function commonFolder(changes: readonly Change[]): string | undefined {
  if (changes.length < 2 || changes.some(({ at }) => at[0] !== 'storage')) return undefined;
  const [first = [], ...others] = changes.map(({ at }) => foldersOf(at[1] ?? ''));
  const end = first.findIndex((name, i) => others.some((other) => other[i] !== name));
  const common = end < 0 ? first : first.slice(0, end);
  return common.length < mountDepth ? undefined : `/${common.join('/')}`;
}
