// Formats story lines as text, with or without colours.

import { type Colour, escapeControls, noColour, type Paint } from '../../base/screen.ts';
import { formatTime } from '../../base/time.ts';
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
/** The width of the time and actor columns. */
const textIndent = ' '.repeat(whoWidth + 12);

/** Formats one line: time, actor, text. */
export function storyText(line: StoryLine, paint: Paint): string {
  const time = paint('dim', formatTime(line.at).padStart(9));
  // A scenario in JavaScript may narrate a number.
  const text = escapeControls(String(line.text));
  if (line.kind === 'say') return `\n${time}  ${paint('yellow', text)}`;
  if (line.kind === 'kept') return `${time}  ${paint('green', '\u2713')} ${text}`;
  const who = line.who.padEnd(whoWidth);
  return `${time}  ${paint(colourOf[line.kind], `${who} ${text}`)}`;
}

/** Descriptions of the leader components that appear as actors. */
const components: ReadonlyMap<string, string> = new Map([
  ['orchestrator', 'creates the desired number of tasks and replaces those that fail'],
  ['scheduler', 'chooses a node for each task'],
  ['dispatcher', 'sends tasks to nodes and detects missed heartbeats'],
  ['updater', 'replaces outdated tasks, and pauses or rolls back if too many fail'],
  ['enforcer', 'rejects tasks on nodes that are no longer eligible'],
]);

/**
 * Returns a line formatter that describes each leader component the first time it appears.
 * @param introduced the components that were already described; the formatter adds to it
 */
export function storyFormatter(paint: Paint, introduced = new Set<string>()): (line: StoryLine) => string {
  return (line) => {
    const component = components.get(line.who);
    if (component === undefined || introduced.has(line.who)) return storyText(line, paint);
    introduced.add(line.who);
    const note = `(the leader component that ${component})`;
    return `${storyText(line, paint)}\n${textIndent}${paint('dim', note)}`;
  };
}

/** Formats lines without colours, as the output of a command. */
export function storyLines(lines: readonly StoryLine[]): string {
  return lines.map((line) => `${storyText(line, noColour)}\n`).join('');
}
