// The whole story of a session. A quiet run records only the lines of its workload, such as commands and assertions. A
// replay then supplies the lines of the world's events.

import { replay } from '../explain/replay.ts';
import { Story, type StoryLine } from '../observe/story/story.ts';
import type { Session } from '../session/session.ts';
import { storyPositions } from '../session/story-log.ts';

export function storyOf({ swarm, story: recorded, hasStory }: Session): readonly StoryLine[] {
  if (hasStory) return recorded;
  const lines: StoryLine[] = [];
  let next = 0;
  // A world that was copied or loaded from a session with a story has the lines of its earlier events already.
  const known = new Set(recorded.map(keyOf));
  const story = new Story((line) => {
    if (line === recorded[next] || !known.has(keyOf(line))) lines.push(line);
  });
  /** Adds the recorded lines that came before an event. */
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
