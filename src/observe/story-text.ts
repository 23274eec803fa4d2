// The story as lines of text, painted or not.

import { type Colour, type Paint, unpainted } from '../base/screen.ts';
import { formatTime } from '../base/time.ts';
import type { StoryKind, StoryLine } from './story.ts';

const colourOf: { readonly [K in StoryKind]: Colour | undefined } = {
  command: 'cyan',
  fault: 'magenta',
  raft: 'blue',
  node: undefined,
  service: 'bold',
  task: 'dim',
  request: undefined,
  trouble: 'red',
  say: 'yellow',
  kept: 'green',
};

const whoWidth = 12;
/** Before what somebody does: the time, and who it is. */
const textIndent = ' '.repeat(whoWidth + 12);

/** One line of the story: time, who, what. */
export function storyText(line: StoryLine, paint: Paint): string {
  const time = paint('dim', formatTime(line.at).padStart(9));
  if (line.kind === 'say') return `\n${time}  ${paint('yellow', line.text)}`;
  if (line.kind === 'kept') return `${time}  ${paint('green', '\u2713')} ${line.text}`;
  const who = line.who.padEnd(whoWidth);
  return `${time}  ${paint(colourOf[line.kind], `${who} ${line.text}`)}`;
}

/** Who acts in the story and is no machine. */
const parts: ReadonlyMap<string, string> = new Map([
  ['orchestrator', 'creates tasks, as many as were asked for, and replaces those that fail'],
  ['scheduler', 'chooses a node for each task'],
  ['dispatcher', 'gives nodes their tasks, and notices when one is silent'],
  ['enforcer', 'ends tasks on nodes that may not run them any more'],
]);

/**
 * Tells a story line by line, and says of each part of the leader what it is when it first acts.
 * @param introduced those of whom that was said
 */
export function teller(paint: Paint, introduced = new Set<string>()): (line: StoryLine) => string {
  return (line) => {
    const part = parts.get(line.who);
    if (part === undefined || introduced.has(line.who)) return storyText(line, paint);
    introduced.add(line.who);
    const note = `(the part of the leader that ${part})`;
    return `${storyText(line, paint)}\n${textIndent}${paint('dim', note)}`;
  };
}

/** Lines for those who read them as the output of a command. */
export function storyLines(lines: readonly StoryLine[]): string {
  return lines.map((line) => `${storyText(line, unpainted)}\n`).join('');
}
