// Reports with a counterexample mention `--export`, in the terminal and in HTML.

import { expect, test } from 'vitest';
import { pinned, reportWriter } from '../report/reports.ts';

const { file, campaign, tolerance } = reportWriter();
const script = file('pinned.sh', pinned);
const free = file('free.sh', pinned.replace(/--constraint \S+/, '--replicas 4'));
const flags = { seeds: ['1'], targets: ['worker1'], faultKinds: ['crash'], faultDuration: '1m', rounds: 1 };

test.each([
  ['a campaign that fails', () => campaign(script, flags), true],
  ['a campaign that passes', () => campaign(free, flags), false],
  ['a search with a counterexample', () => tolerance([script], { upTo: 1 }), true],
  ['a search without one', () => tolerance([free], { upTo: 1 }), false],
])('%s', async (_, run, mentions) => {
  const { out, text } = await run();
  expect([out.includes('--export'), text.includes('--export')]).toEqual([mentions, mentions]);
});
