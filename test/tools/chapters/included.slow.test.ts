// Records and opens each scenario that the playground lists, as its workers do. The build runs none of them, so this
// test keeps a failing scenario out of a release.

import { readdirSync } from 'node:fs';
import { assert, expect, onTestFinished, test, vi } from 'vitest';
import { recordFile } from '../../../src/apps/cli/run/record-file.ts';
import { viewAt } from '../../../src/apps/web/worker/past-view.ts';
import { openWorld } from '../../../src/apps/web/worker/worlds.ts';
import { Lab } from '../../../src/lab/api/lab.ts';
import { chapterAt } from '../../../src/lab/session/plan/narration.ts';
import { pictureOf } from '../../../src/tools/chapters/picture.ts';
import { catalogue, included } from '../../apps/web/included.ts';

test('every included scenario and script is listed', () => {
  const names = readdirSync('sim-scenarios').flatMap((file) => /^(.*)\.(?:ts|sh)$/.exec(file)?.[1] ?? []);
  expect(
    included
      .filter(({ index }) => index === 0)
      .map(({ name }) => name)
      .sort(),
  ).toEqual(names.sort());
});

test('the playground records a scenario as `swarmlab play` does', async () => {
  const { plan } = catalogue.record({ title: '', name: 'drain', index: 0 });
  expect(plan).toEqual(JSON.parse((await recordFile('sim-scenarios/drain.ts')).text));
});

test.each(included)(
  '$name $index passes, has its narration in order, and each chapter ends as it did in the run',
  async (listed) => {
    const say = vi.spyOn(Lab.prototype, 'say');
    onTestFinished(() => say.mockRestore());
    const { plan, chapters } = catalogue.record(listed);
    const { branches: [branch] = [], notice } = await openWorld({
      kind: 'file',
      name: '',
      text: JSON.stringify(plan),
    });
    assert(branch?.narration !== undefined, JSON.stringify(notice));
    const { narration, run } = branch;
    for (const [i, { text, to }] of narration.chapters.entries()) {
      expect(chapterAt(narration, to)).toBe(i);
      expect(pictureOf(viewAt(run, to).swarm), `${narration.title}: ${i + 1}. ${text}`).toEqual(
        chapters[i]?.picture,
      );
    }
    const said = say.mock.calls.flat();
    expect(narration.chapters.map(({ text }) => text).filter((text) => said.includes(text))).toEqual(said);
  },
);
