// `--html` on each command that has it.

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { campaignCommand } from '../../../src/apps/cli/campaign/campaign.ts';
import { mergeCommand } from '../../../src/apps/cli/campaign/merge.ts';
import { checkCommand } from '../../../src/apps/cli/check/check.ts';
import { HtmlFile } from '../../../src/apps/cli/html-file.ts';
import { selfTestCommand } from '../../../src/apps/cli/self-test/self-test.ts';
import { toleranceCommand, toleranceMergeCommand } from '../../../src/apps/cli/tolerance.ts';
import { captured } from '../../apps/cli/captured.ts';
import { withSteps } from '../../support/report-steps.ts';
import { inFullRun } from '../../support/tiers.ts';
import { gridsOf, pinned, reportWriter } from './reports.ts';

const { file, report, campaign, check, tolerance } = reportWriter('odds');
const script = file('pinned.sh', pinned);
const lostWorker = { targets: ['worker1'], faultKinds: ['crash'], faultDuration: '1m', rounds: 1 };

describe('a campaign', () => {
  test('that fails shows the shrunk counterexample of the text report, with its timeline', async () => {
    const { code, out, text, markup } = await campaign(script, lostWorker);
    expect(code).toBe(1);
    expect(text).toMatch(/FAILED \S+pinned.sh: 2 of 2 seeds, 1 cause 2 seeds: 0 passed, 2 failed/);
    // The table of properties counts runs, and not seeds.
    const [, failedRuns] = /failed in (\d+) runs/.exec(text) ?? [];
    expect(text).toMatch(
      new RegExp(`\\d runs: \\d passed, ${failedRuns} failed \\(one for each seed, and \\d more`),
    );
    const [run, play] = [/swarmlab run .*/, /swarmlab play .*/].map((command) => command.exec(out)?.[0]);
    for (const part of [`repeat ${run}`, `watch ${play}`, 'The last events']) expect(text).toContain(part);
    expect(text).toMatch(/fault crash of worker1 for 30s .* 10 of 10 reruns/);
    expect(text).toContain('replicas of db down to 0 of 1 running');
    expect(text).toContain('requests Not measured: no requests were sent');
    expect(text).toContain('no fault hit manager1, manager2 and manager3');
    expect(text).toContain('3 outages over the limit');
    expect(gridsOf(markup)).toEqual([
      [...[1, 2, 3].map((n) => `manager${n} - -`), 'worker1 3 3'],
      ['manager1 ?', 'manager2 ? ?', 'manager3 ? ? ?', 'worker1 ? ? ? ✕ 3/3'],
    ]);
  });

  test('that passes shows its recovery times, and prints the same JSON as without the flag', async () => {
    const flags = { ...lostWorker, faultDuration: '2s', json: true };
    const { code, out, text, markup } = await campaign(script, flags);
    expect(code).toBe(0);
    expect(text).toMatch(/PASSED .* 2 seeds: 2 passed, 0 failed/);
    expect(text).not.toContain('Findings');
    expect(markup).toMatch(/aria-label="Recovery times\. \d+s to \d+s: [1-9]/);
    const without = await captured(() =>
      campaignCommand(script, {
        seeds: ['1', '2'],
        processes: 1,
        verbose: true,
        ...withSteps('odds'),
        ...flags,
      }),
    );
    expect(out.split('\n').slice(0, 2)).toEqual(without.out.split('\n').slice(0, 2));
  });

  test('of merged shards has timelines while the file is unchanged, and names a missing shard', async () => {
    const copy = file('copy.sh', pinned);
    const shard = await campaign(copy, {
      ...lostWorker,
      ...withSteps(),
      json: true,
      shard: { number: 1, of: 2 },
    });
    expect(shard.text).toContain('--shard 1/2');
    expect(shard.text).toContain('The faults were not shrunk.');
    const merge = () =>
      report((flags) => mergeCommand([file('1.json', shard.out)], { ...withSteps(), ...flags }));
    const { text } = await merge();
    expect(text).toMatch(/INCOMPLETE.*Why this campaign cannot pass.*2\/2.*replicas of db/);
    file('copy.sh', `${pinned}sleep 1\n`);
    expect((await merge()).text).toMatch(/repeat swarmlab run .*Not measured: there is no timeline/);
  });

  test('on generated swarms draws the plan that failed, and no grid', async () => {
    const { text } = await report((html) =>
      selfTestCommand({ seeds: ['1'], property: ['never has quorum'], json: true, processes: 1, ...html }),
    );
    expect(text).toMatch(/repeat swarmlab self-test --seeds 1 .*violated at .* leader /);
    expect(text).toContain('Not measured: the seeds share no swarm');
  });
});

describe('a tolerance search', () => {
  test('shows the outcome of each pair, and a timeline for each cause', inFullRun, async () => {
    const { text, markup } = await tolerance([script], {
      property: ['has quorum', 'db.running >= 1 within 20s'],
      require: 1,
    });
    expect(text).toMatch(/FAILED \S+pinned.sh: the failure of one machine can break it/);
    expect(gridsOf(markup).map((rows) => rows.map((row) => row.replace(/ \d+s/g, '')))).toEqual([
      ['manager1 ✓', 'manager2 ✓ ✓', 'manager3 ✓ ✓ ✓', 'worker1 ↳ ↳ ↳ ✕'],
      ['manager1 ✓', 'manager2 ✕ ✓', 'manager3 ✕ ✕ ✓', 'worker1 ✓ ✓ ✓ ✓'],
    ]);
    expect(text).toMatch(
      /fails with any 2 of manager1, manager2, manager3 .* leader none with a quorum for 1m[\d.]+s /,
    );
    expect(text.match(/swarmlab run /g)).toHaveLength(5);
    expect(text).not.toContain('no timeline');
  });

  test('draws the timeline of a command that fails', async () => {
    const lines = 'set -e\nlab cluster --managers 1 --workers 0\nlab faults begin\ndocker node ls\n';
    const { text } = await tolerance([file('lists.sh', lines)], { upTo: 1 });
    expect(text).toContain('lists.sh: line 4 fails');
    expect(text).not.toContain('no timeline');
  });

  test('compares files, and shows pairs beyond --up-to as not tested', async () => {
    const files = [1, 3].map((managers) =>
      file(`${managers}.sh`, `lab cluster --managers ${managers} --workers 0\n`),
    );
    const { text, markup } = await tolerance(files, { property: ['has quorum'], upTo: 1 });
    expect(text).toMatch(
      /2 files compared.*failures tolerated failed property \S+ \S+ 0 has quorum \S+ \S+ at least 1 -/,
    );
    expect(gridsOf(markup)[1]?.[2]).toMatch(/^manager3 \? \? ✓/);
  });

  test('with a missing shard is not tested, and shows no pair as survived that it has not run', async () => {
    const three = file('three.sh', 'lab cluster --managers 3 --workers 0\n');
    const flags = { property: ['has quorum'], upTo: 1, seeds: ['1', '2', '3'], processes: 1, json: true };
    const { out } = await captured(() =>
      toleranceCommand([three], { ...flags, shard: { number: 1, of: 9 } }),
    );
    const { text, markup } = await report((html) => toleranceMergeCommand([file('t.json', out)], html));
    expect(text).toMatch(/NOT TESTED \S+ no tolerance was shown Incomplete: /);
    expect(gridsOf(markup)).toEqual([['manager1 ?', 'manager2 ? ?', 'manager3 ? ? ?']]);
  });
});

describe('a stack check', () => {
  const stack = file(
    'shop.yml',
    'services:\n  db:\n    image: postgres:17\n    environment: [POSTGRES_PASSWORD=x]\n    volumes: [data:/var/lib/postgresql/data]\nvolumes:\n  data:\n',
  );

  test('shows its table, and each finding with its fix', async () => {
    const { code, text, markup } = await check(stack);
    expect(code).toBe(1);
    expect(text).toContain('FAILED shop: 1 warning');
    expect(gridsOf(markup)[0]?.[0]).toMatch(/^db ✓ ok .*warn 1/i);
    expect(text).toMatch(/\(data-left-behind\).*merge into the file.*constraints:.*shop.yml --show 1/);
  });

  test('gives no tick to a service that stays down', async () => {
    const { markup } = await check(file('one.yml', 'services: {web: {image: nginx}}\n'));
    expect(markup.match(/<td class="\w+">\S+ down</g)).toEqual(['<td class="partial">! down<']);
  });

  test('warns that --show writes no report', async () => {
    const { err, text } = await check(file('broken.yml', 'services: 3\n'), { show: 1 });
    expect(err).toContain('warning: --html is ignored with --show');
    expect(text).toBe('the report of an earlier run');
  });
});

test.each([
  ['a campaign', () => campaign(file('bad.sh', 'exit 3\n'))],
  ['a stack check', () => check(file('bad.yml', 'services: 3\n'))],
  ['a tolerance search', () => tolerance([script], { require: 3 })],
])('%s that cannot run replaces the earlier report with its error', async (_, run) => {
  const { code, err, text } = await run();
  expect(code).toBe(err.startsWith('--up-to') ? 2 : 1);
  expect(text).toContain(`NOT TESTED There is no result Why ${err.trim().split('\n')[0]}`);
});

test('a command that is killed leaves no earlier report behind', async () => {
  const { text } = await report((flags) => HtmlFile.open(flags, ['check']).then(() => 0));
  expect(text).toContain('NOT TESTED There is no result Why The command has not finished.');
});

test.each([
  ['self-test', (html: string) => selfTestCommand({ seeds: ['1'], html })],
  [
    'check on a stack',
    (html: string) => checkCommand([file('web.yml', 'services: {web: {image: nginx}}\n')], { html }),
  ],
  ['campaign merge', (html: string) => mergeCommand([script], { html })],
  ['tolerance', (html: string) => toleranceCommand([script], { html })],
])('%s refuses a path that cannot or must not be written, before it runs', async (_, run) => {
  for (const [html, message] of [
    [script, 'that file is not a report'],
    [`${script}.d/report.html`, 'there is no folder'],
    ['', '--html is empty'],
  ] as const) {
    const { code, out, err } = await captured(() => run(html));
    expect({ code, out }).toEqual({ code: 1, out: '' });
    expect(err).toContain(message);
  }
  expect(readFileSync(script, 'utf8')).toBe(pinned);
});
