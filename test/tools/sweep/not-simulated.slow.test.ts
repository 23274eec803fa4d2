// What was not simulated reaches the summary of every sweep.

import { expect, test } from 'vitest';
import { commandsOnScripts } from './commands.ts';

const { run, campaign, search } = commandsOnScripts();
const script = [
  'lab cluster --managers 3 --workers 0',
  'tc qdisc show 2>/dev/null || true',
  "lab property 'has quorum within 5m'",
];

test.each([
  ['run', (flags: object) => run(script, flags)],
  ['run --seeds', (flags: object) => run(script, { seeds: ['1', '2'], ...flags })],
  [
    'campaign',
    (flags: object) => campaign(script, { seeds: ['1'], faultKinds: ['crash'], rounds: 1, ...flags }),
  ],
  ['tolerance', (flags: object) => search(script, flags)],
])('%s prints the list, has it in its JSON, and fails for it only with --strict', async (_, command) => {
  const plain = await command({});
  expect(plain.text).toContain(
    'Not simulated:\n  a.sh: line 2: tc: this command is not simulated in swarmlab; use',
  );
  expect(plain.code).toBe(0);
  const strict = await command({ json: true, strict: true });
  expect(strict.out.trim().split('\n').at(-1)).toContain('"notSimulated":[{"kind":"command","what":"tc: ');
  expect(strict.code).toBe(1);
});
