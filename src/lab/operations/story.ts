// Returns the story (the readable event log) of a session. A session without `hasStory` records only the lines of its
// script, such as commands and assertions. The lines of the world's events are then produced by replaying the run.

import { replay } from '../explain/replay.ts';
import { Story, type StoryLine } from '../observe/story/story.ts';
import type { Session } from '../session/session.ts';
import { storyPositions } from '../session/story-log.ts';

export function storyOf({ swarm, story: recorded, hasStory }: Session): readonly StoryLine[] {
  if (hasStory) return recorded;
  const lines: StoryLine[] = [];
  let next = 0;
  // Skip duplicates: a world that was copied or loaded from a session with a story already has its earlier lines.
  const known = new Set(recorded.map(keyOf));
  const story = new Story((line) => {
    if (line === recorded[next] || !known.has(keyOf(line))) lines.push(line);
  });
  /** Adds the recorded lines that came before the event at `time`, which follows `handled` earlier events. */
  const addRecorded = (time: number, handled: number): void => {
    for (let line = recorded[next]; line !== undefined; line = recorded[++next]) {
      if (line.at >= time && (storyPositions.get(line) ?? handled) >= handled) return;
      story.add(line);
    }
  };
  replay(swarm.world, {
    onStart: (world) => {
      if (world.handled === 0) story.follow(world);
      else story.resume(swarm.at(world));
      world.watch({ event: ({ at }) => addRecorded(at, world.handled) });
      world.watch(story);
    },
  });
  return lines.concat(recorded.slice(next));
}

function keyOf({ at, who, text }: StoryLine): string {
  return `${at} ${who} ${text}`;
}
