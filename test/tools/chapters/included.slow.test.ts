// Opens each scenario that the playground lists, as its worker does.

import { readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { assert, expect, onTestFinished, test, vi } from 'vitest';
import { listedFiles, recordListed } from '../../../bundling/scenario-plans.ts';
import { viewAt } from '../../../src/apps/web/worker/past-view.ts';
import { openWorld } from '../../../src/apps/web/worker/worlds.ts';
import { Lab } from '../../../src/lab/api/lab.ts';
import { chapterAt } from '../../../src/lab/session/plan/narration.ts';
import { pictureOf } from '../../../src/tools/chapters/picture.ts';

test('every included scenario and script is listed', () => {
  const files = readdirSync('sim-scenarios').filter((file) => /\.(ts|sh)$/.test(file));
  expect(
    listedFiles()
      .map(({ file }) => basename(file))
      .sort(),
  ).toEqual(files.sort());
});

test.each(listedFiles())(
  '$name has its narration in order, and each chapter ends as it did in the run',
  async (listed) => {
    const say = vi.spyOn(Lab.prototype, 'say');
    onTestFinished(() => say.mockRestore());
    const told: string[] = [];
    for (const { plan, chapters, hasFailed } of await recordListed(listed)) {
      const { branches: [branch] = [], notice } = await openWorld({
        kind: 'file',
        name: '',
        text: JSON.stringify(plan),
      });
      assert(branch?.narration !== undefined && !hasFailed, JSON.stringify(notice));
      const { narration, run } = branch;
      for (const [i, { text, to }] of narration.chapters.entries()) {
        told.push(text);
        expect(chapterAt(narration, to)).toBe(i);
        expect(pictureOf(viewAt(run, to).swarm), `${narration.title}: ${i + 1}. ${text}`).toEqual(
          chapters[i]?.picture,
        );
      }
    }
    const said = say.mock.calls.flat();
    expect(told.filter((text) => said.includes(text))).toEqual(said);
  },
);
