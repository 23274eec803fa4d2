// The stacks that were chosen in a folder, as lines to paste into `swarmlab.yml`.

import { count, listOf } from '../../../lab/base/wording.ts';
import type { Candidate } from './open-stacks.ts';

/**
 * @param stacks in the order of their deployment
 * @param all the paths of all stack files
 */
export function choiceLines(
  stacks: readonly Candidate[],
  all: readonly string[],
  settings: string,
): readonly string[] {
  const entries = stacks.map(({ name, paths }) => {
    const list = paths.map(scalar).join(', ');
    return `  ${scalar(name)}: ${paths.length > 1 ? `[${list}]` : list}`;
  });
  const sources = [...new Set(stacks.flatMap(({ run }) => run?.path ?? []))];
  const leftOut = all.filter((path) => stacks.every(({ paths }) => !paths.includes(path)));
  const heading = `# Found ${count(stacks.length, 'stack')}. To change the choice, paste this into ${scalar(settings)} and edit it:`;
  return [
    ...(stacks.length === 0 ? [] : [heading, 'stacks:', ...entries]),
    ...(sources.length === 0 ? [] : [`# Deploy commands are from ${listOf(sources.map(scalar), 4)}.`]),
    ...(leftOut.length === 0 ? [] : [`# Left out: ${listOf(leftOut.map(scalar), 20)}`]),
  ];
}

function scalar(text: string): string {
  return /^(?!(?:true|false|null)$)[a-z][\w./+-]*$/i.test(text) ? text : JSON.stringify(text);
}
