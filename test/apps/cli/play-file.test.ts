// What `swarmlab play` does to a file before a class sees it.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { forAudience } from '../../../src/apps/cli/play.ts';
import { writePlayground } from '../../../src/apps/cli/play-file.ts';
import { reportingFailure } from '../../../src/apps/cli/report-failure.ts';
import { recordFile } from '../../../src/apps/cli/run/record-file.ts';
import { folderWith } from '../../tools/project/folders.ts';
import { captured } from './captured.ts';

const block = (kind: string, ...lines: string[]) => [`\`\`\`${kind}`, ...lines, '```'].join('\n');

test('a lesson whose setup fails is refused, with the line of the command', async () => {
  const lesson = [
    '# Week 1',
    block('sh', 'lab cluster --managers 1 --workers 0', 'docker service scale web=2'),
    '## Look',
    block('sh', 'docker node ls'),
  ].join('\n\n');
  const folder = folderWith({ 'week1.md': lesson });
  const target = join(folder, 'class.html');
  await expect(writePlayground(target, [join(folder, 'week1.md')], {})).rejects.toThrow(
    /week1.md:5: the setup of the lesson fails with seed 1: the command fails with exit code 1.*web/s,
  );
  expect(existsSync(target)).toBe(false);
});

const scenarioFile = (body: string) =>
  join(
    folderWith({
      'talk.cjs': `module.exports = { title: 't', cluster: { managers: 1 }, script(lab) {\n${body}\n} };`,
    }),
    'talk.cjs',
  );

test('a scenario that throws is refused, with the line of its error', async () => {
  const file = scenarioFile("lab.say('One'); lab.nothing.here();");
  const { code, err } = await captured(() =>
    reportingFailure(() => writePlayground(`${file}.html`, [file], {}).then(() => 0)),
  );
  expect(err).toMatch(/talk.cjs:2:.*TypeError.*no page was written/s);
  expect([code, existsSync(`${file}.html`)]).toEqual([1, false]);
});

test.each([
  ["lab.service.create('web', { imag: 'nginx' });", true],
  ["lab.expect('it works', false);", false],
  ["lab.docker('service rm nothing');", false],
  ["require('node:assert').ok(false);", false],
])('the failure of `%s` is a mistake in the scenario: %s', async (body, hasMistake) => {
  await captured(async () => {
    expect(await recordFile(scenarioFile(body))).toMatchObject({ hasFailed: true, hasMistake });
    return 0;
  });
});

test.each([
  ['true', false],
  ['docker config inspect --pretty app.env | grep -q 2345 && docker network create -d overlay found', true],
])('the recording of a talk that runs `%s` keeps its password: %s', async (last, isKept) => {
  const lines = ['echo DB_PASSWORD=abc12345 | docker config create app.env -', last].map((type) => ({
    at: '3s',
    type,
  }));
  const plan = JSON.stringify({ swarmlab: 'plan', version: 1, seed: '1', cluster: { managers: 1 }, lines });
  let shown = '';
  const { err } = await captured(async () => {
    shown = await forAudience(plan, 'talk.json');
    return 0;
  });
  expect([shown.includes('abc12345'), err.includes('the sandbox shows them')]).toEqual([isKept, isKept]);
  expect(shown).toContain('config create app.env');
});
