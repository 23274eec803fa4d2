// A user who meets an intended difference from the last release finds its step on the page about upgrading.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { changedExamples, changedVerdicts } from './known-differences.ts';

const oneLine = (text: string): string => text.trim().replace(/\s+/g, ' ');

const missingIn = (page: string, steps: readonly string[]): string[] =>
  steps.filter((step) => oneLine(step) === '' || !oneLine(page).includes(oneLine(step)));

test('docs/upgrading.md has the step of each known difference', () => {
  const steps = [...changedVerdicts, ...changedExamples].map(({ step }) => step);
  expect(missingIn(readFileSync('docs/upgrading.md', 'utf8'), steps)).toEqual([]);
});

test('a step may span lines, but may not be empty or absent', () => {
  expect(missingIn('- Set a\n  password.', ['Set a password', 'Set a port', ''])).toEqual(['Set a port', '']);
});
