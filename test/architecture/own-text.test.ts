// Facts travel as data: no code learns one by searching a line or a sentence that swarmlab wrote.

import { expect, test } from 'vitest';
import { readSources } from './source.ts';

/** The members that hold our text: a line of a plan, a failure, a property. */
const ownText = String.raw`(?:type|property|promise|(?:failure|broken|outcome)\??\.(?:message|found))`;

const searches: readonly RegExp[] = [
  new RegExp(String.raw`\.(?:test|exec)\((?:\w+\??\.)*${ownText}\)`),
  new RegExp(String.raw`\b${ownText}\??\.(?:startsWith|endsWith|includes|match|matchAll|search|replace)\(`),
  // A pattern for a command of ours, or for its error.
  /[ (!]\/(?:\^|\\b|\\s\*)*lab(?: |\\s)/,
  /\.(?:startsWith|includes)\(['`]lab /,
  // A pattern with its translation.
  /\$\/, '[^']*\p{Script=Han}/u,
  // A text that is made only to be searched.
  /\b(?:fault|schedule|explanation|verdict)Text\(.*\)(?:\.(?:includes|startsWith|match)\(| [!=]== ')/,
];

/** These have only text to go by. Give new code the data, and do not add it here. */
const exempt: Readonly<Record<string, readonly string[]>> = {
  'the text is that of another language': ['src/lab/bash/'],
  "a user's lines, before they run or as they were saved": [
    'src/apps/web/worker/run.ts',
    'src/lab/properties/lines.ts',
    'src/lab/session/plan/command-history.ts',
    'src/lab/session/plan/read.ts',
    'src/lab/session/plan/with-properties.ts',
    'src/lab/session/stored/current-commands.ts',
    'src/lab/shell/recorder.ts',
    'src/lab/shell/setup-guard.ts',
    'src/tools/campaign/json-lines.ts',
    'src/tools/run/plan-workload.ts',
  ],
  "the lines of a lesson's author": [
    'src/tools/lessons/campaign-program.ts',
    'src/tools/lessons/goal-text.ts',
    'src/tools/lessons/host.ts',
    'src/tools/lessons/lesson.ts',
    'src/tools/lessons/lint.ts',
    'src/tools/lessons/autoplay.ts',
    'src/tools/lessons/safeguard.ts',
  ],
  'plans that are only lines': ['src/apps/testing/plan-faults.ts', 'src/tools/self-test/'],
  'it only shortens a message': ['src/apps/client/verify.ts'],
};

const isSearch = (line: string): boolean => searches.some((pattern) => pattern.test(line));

test('no code searches our own text', () => {
  const allowed = Object.values(exempt).flat();
  const found = ['src/lab', 'src/tools', 'src/apps']
    .flatMap((folder) => readSources(folder))
    .filter(({ path }) => !allowed.some((start) => path.startsWith(start)))
    .flatMap(({ path, text }) =>
      text.split('\n').flatMap((line, i) => (isSearch(line) ? `${path}:${i + 1}` : [])),
    );
  expect(found).toEqual([]);
});

test.each([
  String.raw`lines.some((line) => /\blab\s+faults\s+begin\b/.test(line))`,
  "lines.at(-1)?.type.includes('--availability')",
  '/ waiting for /.test(failure.message)',
  "failure?.message.replace(/: .*/s, '')",
  '/has quorum/.test(property)',
  "[/^there is no leader$/, '没有领导者']",
  "scheduleText(schedule) !== 'none'",
])('it finds %s', (line) => {
  expect(isSearch(line)).toBe(true);
});
