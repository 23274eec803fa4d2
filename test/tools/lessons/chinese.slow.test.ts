// What a Chinese lesson says about a goal that is not reached has no English sentence of the simulator.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { course, readLesson } from '../../../src/apps/cli/learn/lesson-files.ts';
import type { LessonPlayer } from '../../../src/tools/lessons/player.ts';
import { unmetText } from '../../../src/tools/lessons/unmet-text.ts';
import { inBothTiers, tierItems } from '../../support/tiers.ts';
import { open } from './lessons.ts';

/** Each is run in a copy of the swarm, so that the conditions fail in different ways. */
const damages = [
  'true',
  'docker service rm $(docker service ls -q); lab wait 15s',
  'for node in $(docker node ls --format "{{.Hostname}}"); do lab crash $node; done',
];

function untranslated({ sandbox, section }: LessonPlayer): string[] {
  return damages.flatMap((damage) => {
    sandbox.refresh();
    sandbox.script(damage);
    return section.until.flatMap((expected) => {
      const result = sandbox.condition(expected.text);
      if (result.succeeded) return [];
      const { kind, text } = unmetText({ ...result, expected, found: result.error }, true, 'zh').found;
      // Errors of Docker, bash and curl stay as they are, and so does a command in backticks.
      const english = kind === 'sentence' ? /[a-z] [a-z]/ : /^(?:lab[ :]|the command)/m;
      return english.test(text.replace(/`[^`]*`/g, '')) ? `${expected.text}: ${text}` : [];
    });
  });
}

test.each(tierItems(course(), { inGate: ({ id }) => id === 'e6' }))(
  '$name',
  inBothTiers,
  async ({ folder }) => {
    const { player } = await open(readLesson(join(folder, 'zh.md')));
    const found: string[] = [];
    do {
      found.push(...untranslated(player));
      expect(await player.autoplay.solve()).toBe(true);
    } while (player.next());
    expect([...new Set(found)]).toEqual([]);
  },
);
