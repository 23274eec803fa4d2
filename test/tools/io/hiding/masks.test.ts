import { expect, test } from 'vitest';
import {
  addRunValue,
  guessNote,
  masked,
  maskedOutput,
  maskedPage,
  separateValues,
} from '../../../../src/tools/io/hiding/masks.ts';
import { inProcess } from '../../../apps/cli/in-process.ts';
import { folderWith } from '../../project/folders.ts';

test('separate values mask only their own texts', () => {
  const [first, second] = [separateValues(), separateValues()];
  addRunValue({ kind: 'hidden', text: 'outer' });
  first(() => addRunValue({ kind: 'hidden', text: 'inner' }));
  const text = () => masked('outer inner');
  expect([first(text), second(text), text()]).toEqual(['outer redacted', 'outer inner', 'redacted inner']);
});

test('an output says that it hides a word for its shape, unless the word is known to be a secret', () => {
  for (const text of ['guessed', 'named']) addRunValue({ kind: 'hidden', text, isGuess: true });
  addRunValue({ kind: 'hidden', text: 'named' });
  expect(maskedOutput(() => 'guessed guessed')).toBe(`redacted redacted\n${guessNote}`);
  expect(maskedOutput(() => 'named')).toBe('redacted-2');
  expect(maskedPage('guessed<footer></footer>')).toBe(`redacted<footer> ${guessNote}</footer>`);
});

test.each([
  ['MyApp.V2.Api.dll', 'MyApp.V2.Api.dll', 0],
  ['Vt4gH2jKl6zXc9', 'redacted', 1],
])('a caption with %s shows %s', async (word, shown, notes) => {
  const folder = folderWith({
    'api.sh': `lab cluster --managers 1 --workers 0; lab say 'It starts ${word}.'
      docker service create -q --name api app:1 dotnet ${word}`,
  });
  const { out, err } = await inProcess(['run', 'api.sh', '--chapters'], folder);
  expect([out, err.split(guessNote).length - 1]).toEqual([
    expect.stringContaining(`It starts ${shown}.`),
    notes,
  ]);
});
