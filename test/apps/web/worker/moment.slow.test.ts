// Commands and comparisons belong to the branch and the moment that are shown.

import { assert, expect, test } from 'vitest';
import { firstPlan } from '../../../../src/apps/web/first-plan.ts';
import { ownCause } from '../../../../src/apps/web/page/panels/compare-text.ts';
import { crashWithout, onlyEffectOf } from '../../../../src/apps/web/page/timeline/line-effects.ts';
import type { Comparison, ComparisonRow } from '../../../../src/apps/web/protocol.ts';
import type { PlanLine } from '../../../../src/lab/session/plan/plan.ts';
import { second } from '../../../../src/simulation/model/duration.ts';
import { inBothTiers, tierItems } from '../../../support/tiers.ts';
import { Visit } from './visit.ts';

/** The first screen with further lines, paused at a time in seconds. */
async function rewound(lines: readonly PlanLine[], until: string, to: number): Promise<Visit> {
  const visit = await Visit.of({
    kind: 'plan',
    plan: { ...firstPlan, lines: [...firstPlan.lines, ...lines], until },
  });
  await visit.tell({ kind: 'speed', speed: 0 });
  await visit.tell({ kind: 'seek', to: to * second });
  return visit;
}

async function run(visit: Visit, seconds: number): Promise<void> {
  await visit.tell({ kind: 'speed', speed: seconds });
  await visit.wait(1);
  await visit.tell({ kind: 'speed', speed: 0 });
}

function comparisonOf({ frame: { beside } }: Visit): Comparison {
  assert(beside !== undefined);
  return beside.comparison;
}

const rowOf = (visit: Visit, kind: ComparisonRow['what']) =>
  comparisonOf(visit).rows.find(({ what }) => what === kind);

const lost = (machines: Visit['machines'] | undefined) =>
  machines?.filter(({ truth }) => truth === 'off').map(({ name }) => name);

const crash = { at: '12s', type: 'lab crash worker2' };
const drain = 'docker node update --availability drain worker2';

test('a comparison has the figures of each moment, also while nothing happens', async () => {
  const visit = await rewound([crash], '60s', 11);
  await visit.type(drain);
  await visit.tell({ kind: 'beside', branch: 0 });
  await run(visit, 40);
  expect(rowOf(visit, 'tasks')).toMatchObject({ a: [5, 5], b: [5, 5] });
  // One request is sent each second.
  expect(rowOf(visit, 'requests')).toMatchObject({ a: [expect.any(Number), 40] });
  await run(visit, 20);
  expect(rowOf(visit, 'requests')).toMatchObject({ a: [expect.any(Number), 60] });
  await visit.tell({ kind: 'seek', to: 16 * second });
  expect(rowOf(visit, 'tasks')).toMatchObject({ a: [5, 5], b: [4, 5] });
  expect(rowOf(visit, 'noticed')).toMatchObject({ a: 'no loss', b: 'not yet' });
  await visit.tell({ kind: 'seek', to: second / 2 });
  expect(comparisonOf(visit).parted).toBe(11 * second);
  expect(comparisonOf(visit).rows.filter(({ same }) => !same)).toEqual([]);
});

test('a machine that is back after 2 s was not noticed', async () => {
  const visit = await rewound([crash, { at: '14s', type: 'lab restart worker2' }], '40s', 11);
  await visit.type('true');
  await visit.tell({ kind: 'beside', branch: 0 });
  await run(visit, 2);
  expect(rowOf(visit, 'noticed')).toMatchObject({ b: 'not yet' });
  await run(visit, 25);
  expect(rowOf(visit, 'noticed')).toMatchObject({ a: 'no loss', b: 'back' });
});

test('a drain and a crash have their own titles and causes, also after a rewind to a shared event', async () => {
  const label = { at: '8s', type: 'docker node update --label-add a=1 worker1' };
  const visit = await rewound([label, crash], '40s', 11);
  const events = () => visit.frame.marks?.timelineEvents ?? [];
  await visit.tell({ kind: 'seek', to: events().find(({ what }) => what === 'labels')?.at ?? 0 });
  await visit.type(drain);
  await visit.tell({ kind: 'beside', branch: 0 });
  await run(visit, 30);
  const { lines, subjects, parted } = comparisonOf(visit);
  const { now = 0 } = visit.frame;
  expect(lines[0] && onlyEffectOf(events(), lines[0], now)).toMatchObject({ availability: 'drain' });
  const causes = [];
  for (const [subject = '', branch] of [
    [subjects[0], 1],
    [subjects[1], 0],
  ] as const) {
    const answer = await visit.why(subject, branch, now);
    assert(answer !== undefined && 'en' in answer);
    causes.push(ownCause(answer.en, parted));
  }
  expect(causes).toEqual([expect.stringContaining(drain), expect.stringContaining('worker2 loses power')]);
});

test.each([
  ['lab crash manager1 manager2', 'lab crash manager1'],
  ['lab crash manager2 worker1 worker2 --for 30s', 'lab crash worker1 worker2 --for 30s'],
  ['lab crash manager2', undefined],
  ['lab crash manager1 && lab crash manager2', undefined],
  ['lab crash manager1 manager2; lab restart manager2', undefined],
])('without the crash of manager2, "%s" is %s', (line, rest) => {
  const machines = new Set(line.match(/(?:manager|worker)\d/g));
  const effects = [...machines].map((machine) => ({ what: 'power-lost', at: 0, machine }) as const);
  expect(crashWithout(line, effects, 'manager2')).toBe(rest);
});

test('the choice of the comparison branch swaps the two, at the same moment', async () => {
  const visit = await rewound([crash], '30s', 11);
  await visit.type('lab crash worker1');
  await run(visit, 4);
  await visit.tell({ kind: 'beside', branch: 0 });
  await visit.tell({ kind: 'branch', branch: 0 });
  expect(visit.frame).toMatchObject({ now: 15 * second, end: 30 * second, beside: { branch: 1 } });
  expect(comparisonOf(visit).lines).toMatchObject([{ text: crash.type }, { text: 'lab crash worker1' }]);
  await visit.tell({ kind: 'beside', branch: 0 });
  expect(visit.frame.beside).toBeUndefined();
});

test('a line for the comparison branch changes only that side, and never its past', async () => {
  const visit = await rewound([crash], '30s', 11);
  const typeBeside = (text: string) =>
    visit.tell({
      kind: 'line',
      machine: 'manager1',
      text,
      clicked: true,
      beside: visit.frame.beside?.branch ?? -1,
    });
  await visit.type('true');
  await run(visit, 4);
  await visit.tell({ kind: 'beside', branch: 0 });
  await typeBeside('lab crash worker1');
  await typeBeside('lab restart worker2');
  expect(visit.branches).toEqual(['main', 'true', 'lab crash worker1']);
  expect(visit.frame).toMatchObject({ now: 15 * second, beside: { branch: 2 } });
  expect([lost(visit.machines), lost([...(visit.frame.beside?.picture.machines ?? [])])]).toEqual([
    [],
    ['worker1'],
  ]);
  await visit.tell({ kind: 'branch', branch: 0 });
  expect(lost(visit.machines)).toEqual(['worker2']);
});

test('a comparison names the command that has changed a branch, and the images that differ', async () => {
  const update = 'docker service update -d --update-parallelism 0 --image nginx:1.29 hello';
  const visit = await rewound([], '20s', 11);
  await visit.type('docker service ls > list');
  await run(visit, 1);
  await visit.type(update);
  await visit.tell({ kind: 'line', machine: 'manager2', text: 'cd /tmp', clicked: false });
  await run(visit, 20);
  await visit.tell({ kind: 'beside', branch: 0 });
  await visit.wait(0.1);
  expect(comparisonOf(visit).lines).toMatchObject([{ at: 12 * second, text: update }, undefined]);
  expect(rowOf(visit, 'images')).toMatchObject({ a: ['hello: nginx:1.29'], b: ['hello: nginx:1.28'] });
});

test('a branch is named after its change, and not after a key that is pressed before that arrives', async () => {
  const visit = await rewound([crash], '20s', 11);
  await visit.type(drain);
  await visit.tell({ kind: 'interrupt', machine: 'worker3' });
  await run(visit, 1);
  expect(visit.branches).toEqual(['main', drain]);
});

const blockingUpdate = 'docker service update --image nginx:1.29 hello';

test('a fault that is typed in the past happens at that moment, while the command at its terminal goes on', async () => {
  const visit = await rewound([{ at: '11s', type: blockingUpdate }], '20s', 18);
  await visit.type('lab crash manager3');
  expect(visit.frame.now).toBe(18 * second);
  expect(lost(visit.machines)).toEqual(['manager3']);
  expect(visit.output).toContain('18.000 manager2:~$ lab crash manager3\n');
  expect(visit.prompts.get('manager1')).toBeUndefined();
});

test.each(
  tierItems([
    blockingUpdate,
    'docker service logs -f hello',
    'docker events',
    'watch docker node ls',
    'docker run --rm alpine sleep 60',
    'docker run --rm -it alpine sh',
    'lab isolate manager1; docker service ls',
    'lab load --rate 5 --for 1m worker1:8088',
    'sleep 60; lab crash worker1',
    'cat',
    'cat > file <<END',
  ]),
)('a line that is typed in the past and needs its own terminal stops: %s', inBothTiers, async (type) => {
  const visit = await rewound([{ at: '11s', type }], '20s', 18);
  await visit.type('lab crash "$(hostname)"');
  expect(visit.frame.now).toBeLessThanOrEqual(19 * second);
  expect(lost(visit.machines)).toEqual(['manager1']);
  expect(visit.branches).toEqual(['main', 'lab crash "$(hostname)"']);
});

test('the past has the prompt and the completions of its moment', async () => {
  const lines = ['cd /tmp', 'docker service create -d --name late nginx', 'cd /'];
  const visit = await rewound(
    lines.map((type, i) => ({ at: `${11 + 2 * i}s`, type })),
    '20s',
    12,
  );
  const completions = async () => {
    const question = { about: 'completion', machine: 'manager1', line: 'docker service ps ' } as const;
    await visit.tell({ kind: 'ask', id: 1, question });
    return visit.answer;
  };
  expect(visit.prompts.get('manager1')).toBe('manager1:/tmp$ ');
  expect(await completions()).toMatchObject({ candidates: ['hello '] });
  await visit.tell({ kind: 'seek', to: 19 * second });
  expect(visit.prompts.get('manager1')).toBe('manager1:/$ ');
  expect(await completions()).toMatchObject({ candidates: ['hello', 'late'] });
});
