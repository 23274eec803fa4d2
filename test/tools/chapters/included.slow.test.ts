// Records and opens each scenario that the playground lists, as its workers do. The build runs none of them, so this
// test keeps a failing scenario out of a release.

import { existsSync, readdirSync } from 'node:fs';
import { assert, expect, onTestFinished, test, vi } from 'vitest';
import { recordFile } from '../../../src/apps/cli/run/record-file.ts';
import { viewAt } from '../../../src/apps/web/worker/past-view.ts';
import { stepsOfBranch } from '../../../src/apps/web/worker/steps.ts';
import { openWorld, type PageBranch } from '../../../src/apps/web/worker/worlds.ts';
import { Lab } from '../../../src/lab/api/lab.ts';
import { groupsOf } from '../../../src/lab/base/groups.ts';
import { widthOf } from '../../../src/lab/base/wrap.ts';
import { chapterAt } from '../../../src/lab/session/plan/narration.ts';
import { chapterTexts as en } from '../../../src/tools/chapters/catalogue/en/chapters.ts';
import { stepTexts as englishSteps } from '../../../src/tools/chapters/catalogue/en/steps.ts';
import { chapterTexts as zh } from '../../../src/tools/chapters/catalogue/zh/chapters.ts';
import { stepTexts as chineseSteps } from '../../../src/tools/chapters/catalogue/zh/steps.ts';
import { figuresOf } from '../../../src/tools/chapters/figures.ts';
import { pictureOf } from '../../../src/tools/chapters/picture.ts';
import type { RecordedChapter } from '../../../src/tools/chapters/record.ts';
import { sentenceOf } from '../../../src/tools/chapters/steps/sentence.ts';
import { catalogue, included } from '../../apps/web/included.ts';
import { inBothTiers, tierItems } from '../../support/tiers.ts';
import { falsehoodsIn } from './step-facts.ts';
import { printed } from './story.ts';
import { Witness } from './witness.ts';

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

const highlights: Readonly<Record<string, RegExp>> = {
  'figure-8 0': /S5 +leader +5 +\[1\] +\[3\] +\[5\]/,
  'front-door 0': /curl -s front\s+web\.\d on/,
  // The member that has lost its disk does not vote.
  'lost-disk 0': /3 of 4 votes/,
  'restore 0': /The trap(?:(?!No quorum).)*The new manager/s,
};

const tourSentences =
  /only the leader.*a majority.*commits it.*excludes.*zone==a.*in place of nginx:1.29-broken.*runs out first.*wins term 3.*follows it in term 3/s;

/** @returns the English sentences of the steps, one in each line */
function checkSteps(branch: PageBranch): string {
  const steps = stepsOfBranch(branch);
  const chapters = groupsOf(steps.slice(0, -1), ({ chapter }) => chapter);
  expect(Math.max(...chapters.map(({ length }) => length))).toBeLessThanOrEqual(16);

  expect(falsehoodsIn(steps, branch.run)).toEqual([]);
  for (const step of steps) {
    expect(sentenceOf(step, { ...englishSteps, chapters: en })).not.toMatch(/^$|undefined/);
    expect(sentenceOf(step, { ...chineseSteps, chapters: zh })).not.toMatch(/^$|undefined/);
  }
  return steps.map((step) => sentenceOf(step, { ...englishSteps, chapters: en })).join('\n');
}

const tableOf = (chapter: RecordedChapter) =>
  figuresOf({ ...chapter, subjects: [] }, undefined, en)[0]?.table;

test.each(tierItems(included, { inGate: ({ name }) => name === 'tour' }))(
  '$name $index passes, has its narration and its entries in order, and each chapter ends as it did in the run',
  inBothTiers,
  async (listed) => {
    const say = vi.spyOn(Lab.prototype, 'say');
    onTestFinished(() => say.mockRestore());
    const witness = new Witness();
    const { plan, chapters } = catalogue.record(listed);
    const { branches: [branch] = [], notice } = await openWorld({
      kind: 'file',
      name: '',
      text: JSON.stringify(plan),
    });
    assert(branch?.narration !== undefined, JSON.stringify(notice));
    const { narration, run } = branch;
    for (const [i, { text, to }] of narration.chapters.entries()) {
      const chapter = chapters[i];
      assert(chapter !== undefined);
      const where = `${narration.title}: ${i + 1}. ${text}`;
      expect(chapterAt(narration, to)).toBe(i);
      expect(tableOf({ ...chapter, picture: pictureOf(viewAt(run, to).swarm) }), where).toEqual(
        tableOf(chapter),
      );
      const times = [chapter.from, ...chapter.entries.map(({ at }) => at), chapter.to];
      expect(times, where).toEqual(times.toSorted((a, b) => a - b));
      for (const entry of chapter.entries)
        expect(witness.hasSeen(entry), `${where} ${JSON.stringify(entry)}`).toBe(true);
    }
    const sentences = checkSteps(branch);
    if (listed.name === 'tour') expect(sentences).toMatch(tourSentences);
    const story = printed(chapters).join('\n');
    expect(story).not.toContain('undefined');
    expect(story).toMatch(highlights[`${listed.name} ${listed.index}`] ?? /^1 /);
    if (listed.zh !== undefined) {
      expect(chapters.filter(({ zh }) => zh === undefined)).toEqual([]);
      const lines = [en, zh].flatMap((t) => printed(chapters, t, 80).join('\n').split('\n'));
      expect(lines.filter((line) => widthOf(line) > 80)).toEqual([]);
    }
    expect(story).not.toContain(en.startingPoint);
    // Scripts also check with `test`, which leaves no entry. Random faults have nothing to check until they end.
    const unchecked = chapters.filter(({ entries }) => entries.every(({ what }) => what !== 'check'));
    if (existsSync(`sim-scenarios/${listed.name}.ts`) && listed.name !== 'random-faults')
      expect(unchecked.map(({ text }) => text)).toEqual([]);
    const said = say.mock.calls.map(([text]) => text);
    expect(narration.chapters.map(({ text }) => text).filter((text) => said.includes(text))).toEqual(said);
  },
);
