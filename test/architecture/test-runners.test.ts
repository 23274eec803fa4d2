import { expect, test } from 'vitest';
import { readSources } from './source.ts';

test('only one file reads the private state of a test runner', () => {
  const readers = readSources('src').filter(({ text }) =>
    /__vitest|JEST_STATE|EVENT_HANDLERS|moduleLoadList/.test(text),
  );
  expect(readers.map(({ path }) => path)).toEqual(['src/tools/io/test-runner.ts']);
});
