// The story of a session: the lines of its current world, and their listeners.

import { Story, type StoryLine } from '../observe/story/story.ts';

/** Without `hasStory`: the most events that can have come before each line. Copied sessions share their lines. */
export const storyPositions = new WeakMap<StoryLine, number>();

/** The maximum number of story lines kept in memory. */
const maxStoryLines = 100_000;

export class StoryLog {
  /** Writes the lines of the current world. */
  writer = new Story((line) => this.#add(line));
  lines: StoryLine[] = [];
  /** How many assertions and properties held, in all worlds. */
  heldCount = 0;
  readonly introduced = new Set<string>();
  readonly listeners = new Set<(line: StoryLine) => void>();
  readonly #position: (() => number) | undefined;

  /** @param position for a story without the events of the world: returns how many of them have been handled */
  constructor(position: (() => number) | undefined) {
    this.#position = position;
  }

  /**
   * Starts a new story, since each world has its own.
   * @param lines the story of the world so far
   */
  begin(lines: readonly StoryLine[]): void {
    this.lines = [...lines];
    this.writer = new Story((line) => this.#add(line));
  }

  /** Gives the lines of a loaded or copied world the current position, since they precede all later events. */
  placeEarlierLines(): void {
    if (this.#position === undefined) return;
    for (const line of this.lines) if (!storyPositions.has(line)) storyPositions.set(line, this.#position());
  }

  #add(line: StoryLine): void {
    this.lines.push(line);
    if (this.#position !== undefined) storyPositions.set(line, this.#position());
    // A `kept` line reports an assertion or a property that held.
    if (line.kind === 'kept') this.heldCount += 1;
    // Bound the memory of long sessions by dropping the older half.
    if (this.lines.length > maxStoryLines) this.lines = this.lines.slice(-maxStoryLines / 2);
    for (const listener of this.listeners) listener(line);
  }
}
