// Matches a command that reached the swarm with the docker command line that the user typed. The world records
// only API calls; the command lines come from the session's story.

import { second } from '../../simulation/model/duration.ts';
import type { StoryLine } from '../observe/story/story.ts';

export interface TypedCommand {
  /** Virtual time, microseconds. */
  readonly at: number;
  readonly line: string;
}

/** The docker command lines in a story, oldest first. */
export function typedCommands(story: readonly StoryLine[]): readonly TypedCommand[] {
  return story.flatMap(({ at, command }) => (command === undefined ? [] : [{ at, line: command }]));
}

/** The longest time from the start of a docker client to one of its API calls. */
const maxClientDelay = 30 * second;

const swarmNouns: readonly string[] = ['service', 'node', 'swarm', 'network', 'volume', 'secret', 'config'];

/** Subcommands that make the same API call as the key. */
const synonyms: ReadonlyMap<string, readonly string[]> = new Map([
  ['update', ['scale', 'promote', 'demote']],
  ['scale', ['update']],
  ['rollback', ['update']],
  ['rm', ['remove']],
]);

/**
 * The typed line that made an API call at time `at`; undefined if no recent line could have made it.
 * @param equivalent a docker command reconstructed from the call, such as `docker service update web`
 */
export function findTypedLine(
  typed: readonly TypedCommand[],
  at: number,
  equivalent: string,
): string | undefined {
  const [program, noun = '', verb = '', ...rest] = equivalent.split(' ');
  if (program !== 'docker') return undefined;
  const nouns = noun === 'create' || noun === 'start' ? [noun, 'run'] : [noun];
  const [target = ''] = (rest.at(-1) ?? verb).split('=');
  const hasVerb = swarmNouns.includes(noun);
  const verbs = [verb, ...(synonyms.get(verb) ?? [])];
  const recent = typed
    .filter((command) => command.at <= at && at - command.at <= maxClientDelay)
    .map(({ line }) => ({ line, words: line.split(/[ =]/) }));
  const isSameCommand = (words: readonly string[]) =>
    hasVerb
      ? words.includes(noun) && verbs.includes(words[words.indexOf(noun) + 1] ?? '')
      : nouns.some((each) => words.includes(each)) && !swarmNouns.includes(words[1] ?? '');
  const isStackOf = (words: readonly string[]) =>
    words.includes('stack') &&
    ['deploy', 'up', 'rm', 'remove', 'down'].includes(words[words.indexOf('stack') + 1] ?? '') &&
    words.some((word) => target.startsWith(`${word}_`));
  const named = recent.findLast(
    ({ words }) => isStackOf(words) || (isSameCommand(words) && words.includes(target)),
  );
  // The target may have been given by its ID, or have a generated name.
  const newest = recent.at(-1);
  return (named ?? (newest && isSameCommand(newest.words) ? newest : undefined))?.line;
}
