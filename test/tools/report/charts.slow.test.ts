// The parts of a report: its text, timeline, grid and histogram.

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { campaignHtml, countPairs } from '../../../src/tools/campaign/report/html.ts';
import { campaignReport } from '../../../src/tools/campaign/report/report.ts';
import { subjectOf } from '../../../src/tools/campaign/spec.ts';
import { summaryOf } from '../../../src/tools/campaign/summary.ts';
import { html } from '../../../src/tools/report/html/html.ts';
import { pairKey } from '../../../src/tools/report/html/pair-grid.ts';
import { rerunChart } from '../../../src/tools/report/html/rerun-chart.ts';
import { colours } from '../../../src/tools/report/html/style.ts';
import { recordTimeline, type Timeline } from '../../../src/tools/report/html/timeline.ts';
import { timelineChart } from '../../../src/tools/report/html/timeline-chart.ts';
import { underSchedule } from '../../../src/tools/report/rerun.ts';
import { filesBeside, readWorkload } from '../../../src/tools/run/workload-file.ts';
import { binsOf } from '../../../src/tools/sweep/distribution.ts';
import { held } from '../../../src/tools/sweep/outcome.ts';
import { inFullRun } from '../../support/tiers.ts';
import { gridsOf, pinned, reportWriter, textOf } from './reports.ts';

const second = 1_000_000;
const { file } = reportWriter();

function subject(script: string) {
  const path = file('workload.sh', script);
  return subjectOf(
    { workload: readWorkload(path), properties: [], faults: {}, invariants: false },
    filesBeside(path),
  );
}

test('strings stay text, in elements and in attributes', () => {
  const text = `"'><b>&amp;\u001b\u202e\n`;
  const escaped = '&#34;&#39;&#62;&#60;b&#62;&#38;amp;\\x1b\\u202e\n';
  expect(html`<p title="${text}">${[text, html`<br>`, false, undefined, 0]}</p>`.markup).toBe(
    `<p title="${escaped}">${escaped}<br>0</p>`,
  );
});

test('the colours are those of the playground', () => {
  const tokens = readFileSync('src/apps/web/page/styles/tokens.css', 'utf8');
  for (const [name, values] of Object.entries(colours))
    expect(Array.from(tokens.matchAll(new RegExp(`--${name}: (#\\w+)`, 'g')), ([, value]) => value)).toEqual(
      values,
    );
});

describe('a timeline', () => {
  const shop = `${pinned}docker service create -q --name web -p 80:80 --mode global nginx\nlab property 'web responds within 1m'\n`;

  test('does not change the course of its run, and agrees with the schedule and the verdict', async () => {
    const run = underSchedule(subject(shop), '1', 'pause leader at 2s for 1m; crash worker1 at 30s');
    let timeline: (() => Timeline) | undefined;
    const watched = await run({
      onSession: (session) => {
        timeline = recordTimeline(session);
      },
    });
    const { time, broken } = await run({});
    expect(watched).toMatchObject({ time, broken });
    const { faults, leaders = [], replicas, requests } = timeline?.() ?? {};
    const [pause, crash] = faults ?? [];
    expect(crash?.start).toBe((broken?.at ?? 0) - 20 * second);
    expect(replicas?.get('db')?.at(-1)).toEqual({ at: crash?.start, value: { running: 0, desired: 1 } });
    // A frozen leader stays in office until another is elected.
    expect(leaders.at(-2)).toEqual({
      at: pause?.start,
      value: { machine: pause?.targets[0], hasQuorum: false },
    });
    expect(leaders.at(-1)?.value?.hasQuorum).toBe(true);
    const failedAt = [...(requests?.get('web') ?? [])].flatMap(([at, { failed }]) => (failed > 0 ? at : []));
    expect(failedAt.length).toBeGreaterThan(0);
    expect(Math.min(...failedAt)).toBeGreaterThan((pause?.start ?? 0) - second);
  });

  test('is not drawn from a run that ends otherwise', async () => {
    const chart = await rerunChart({
      run: underSchedule(subject(pinned), '1', 'none'),
      isExpected: () => true,
    });
    expect(textOf(chart.markup)).toContain('did not fail in the same way');
  });

  test('shows a surplus of replicas, however short', () => {
    const steps = [1, 2, 1].map((running, i) => ({ at: second + i, value: { running, desired: 1 } }));
    const { markup } = timelineChart(
      {
        start: 0,
        end: 9 * second,
        faults: [],
        events: [],
        leaders: [],
        replicas: new Map([['db', steps]]),
        updates: new Map(),
        requests: new Map(),
      },
      { verdict: 'violated', at: 9 * second, property: undefined },
    );
    expect(markup).toMatch(/"bar steady surplus"[^>]*><span>2\/1</);
    expect(textOf(markup)).toContain('replicas of db up to 2 of 1 running');
  });

  test('of a long run stays small, and hides no short loss', () => {
    const times = Array.from({ length: 20_000 }, (_, i) => i * second);
    const end = 20_000 * second;
    const steps = times.map((at, i) => ({
      at,
      value: { running: i === 7_777 ? 0 : 9 + (i % 2), desired: 9 },
    }));
    const { markup } = timelineChart(
      {
        start: 0,
        end,
        faults: times.map((start) => ({
          kind: 'crash' as const,
          targets: ['worker1'],
          start,
          duration: second,
        })),
        events: times.map((at) => ({ at, kind: 'command', text: 'docker ps' })),
        leaders: times.map((at, i) => ({ at, value: { machine: `manager${i % 3}`, hasQuorum: true } })),
        replicas: new Map(Array.from({ length: 12 }, (_, i) => [`service${i}`, steps])),
        updates: new Map(),
        requests: new Map([
          ['web', new Map(times.map((at, i) => [at, { sent: 1, failed: i === 5 ? 1 : 0 }]))],
        ]),
      },
      { verdict: 'violated', at: end, property: undefined },
    );
    expect(markup.length).toBeLessThan(250_000);
    expect(markup.match(/<span>0\/9</g)).toHaveLength(8);
    expect(markup.match(/"bar lost"/g)).toHaveLength(1);
    expect(textOf(markup)).toMatch(/1 of 20000 failed.*Not drawn: the replicas of service8/);
  });
});

test('a pair counts once for each run in which its faults overlap', () => {
  const pairs = countPairs([
    {
      passed: false,
      schedule: 'crash a at 0s for 9s; cut b at 1s for 1s; cut b at 5s for 1s; crash c at 20s for 1s',
    },
    { passed: true, schedule: 'partition b,a at 0s for 1s' },
  ]);
  expect(pairs.get(pairKey('b', 'a'))).toMatchObject({ runs: 2, failed: 1 });
  expect(pairs.get(pairKey('c', 'c'))).toMatchObject({ runs: 1, failed: 1 });
  expect(pairs.has(pairKey('a', 'c'))).toBe(false);
});

test('a histogram counts every time once, and reaches to a limit that is near', () => {
  const times = [1, second, second + 1, 5 * second];
  expect(binsOf({ times, limit: 7 * second })).toEqual({
    step: second,
    counts: [2, 1, 0, 0, 1, 0, 0],
  });
  expect(binsOf({ times, limit: 600 * second }).counts).toEqual([2, 1, 0, 0, 1]);
});

test(
  '10,000 seeds on 100 machines give a small file, whose grid has the machine that fails',
  inFullRun,
  async () => {
    const machines = Array.from({ length: 100 }, (_, i) => `worker${i + 1}`);
    const outcomes = Array.from({ length: 10_000 }, (_, i) => {
      const targets = [machines[i % 100], machines[Math.floor(i / 100)]];
      const observation = {
        property: 'has quorum',
        operator: 'always',
        within: 60 * second,
        wasTrue: true,
        sawFault: true,
      } as const;
      return {
        ...{
          seed: String(i),
          passed: !targets.includes('worker99'),
          time: 0,
          events: 0,
          digest: '',
          marks: [],
        },
        schedule: `crash ${targets.join()} at 0s for 1s`,
        run: String(i),
        workload: held,
        properties: [{ ...observation, ...held, outages: [i * 1_000] }],
      };
    });
    const inventory = { machines, managers: [], domains: [] };
    const run = { file: 'large.sh', test: { properties: [], invariants: false, inventory } };
    const summary = summaryOf({ outcomes, problems: [], run });
    const markup = await campaignHtml(campaignReport(summary, [], { replayOf: () => undefined }), summary);
    expect(markup.length).toBeLessThan(50_000);
    expect(gridsOf(markup)[1]?.at(-1)).toBe(`worker99${' ✕'.repeat(30)}`);
    expect(textOf(markup)).toMatch(
      /4950 of 4950 pairs had faults together, 99 in a run that failed.*30 of 100 machines/,
    );
  },
);
