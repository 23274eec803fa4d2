// Generates mutants mechanically: one that deletes each statement, and one that negates each condition.

import type { Mutant } from './mutant.ts';
import { hashOf, sources } from './sources.ts';
import { sitesOf } from './syntax.ts';

/** The folders that are mutated. */
export const folders = [
  'src/simulation/raft',
  'src/simulation/store',
  'src/simulation/manager',
  'src/simulation/agent',
] as const;

export function generatedMutants(): Mutant[] {
  return [...sources]
    .filter(([file]) => folders.some((folder) => file.startsWith(`${folder}/`)))
    .flatMap(([file, source]) => mutantsOf(file, source));
}

/**
 * An ID such as `raft/log:delete:3fa9c1` survives edits elsewhere in the file. Its hash covers the mutated
 * text without white space, and the names of the declarations around it. Repeats get `.2`, `.3` and so on.
 */
export function mutantsOf(file: string, source: string): Mutant[] {
  const counts = new Map<string, number>();
  return sitesOf(file, source)
    .filter(({ kind, isAssertion }) => kind !== 'body' && !isAssertion)
    .map(({ kind, node: { start, end }, scope }) => {
      const anchor = source.slice(start, end);
      const [verb, replacement] = kind === 'statement' ? ['delete', '{}'] : ['negate', `!(${anchor})`];
      const hash = hashOf([scope, anchor.replace(/\s/g, '')]).slice(0, 6);
      const name = `${file.replace(/^src\/simulation\/|\.ts$/g, '')}:${verb}:${hash}`;
      const count = (counts.get(name) ?? 0) + 1;
      counts.set(name, count);
      const line = source.slice(0, start).split('\n').length;
      return {
        id: count === 1 ? name : `${name}.${count}`,
        title: `line ${line}: ${verb} \`${anchor.replace(/\n.*/s, ' ...')}\``,
        file,
        anchor,
        offset: start,
        replacement,
      };
    });
}
