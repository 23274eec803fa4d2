// Compares the verdicts with those of a naive evaluator, for every kind of condition under every operator.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { sendEveryRequest } from '../../../src/lab/observe/service-client.ts';
import type { Condition, Operator } from '../../../src/lab/properties/conditions/condition.ts';
import type { Session } from '../../../src/lab/session/session.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { caseCount, inBothTiers, inFullRun } from '../../support/tiers.ts';
import {
  machines,
  naiveVerdict,
  naiveVerdictOfRequests,
  record,
  type Snapshot,
  type Timeline,
} from './naive.ts';
import { type Line, runLines } from './run.ts';

/** Undefined where the condition cannot be evaluated. */
type Meaning = (state: Snapshot, operator: Operator) => boolean | undefined;

/** Doubt counts against the property: `never` looks for any count that is possible, the others need all. */
function running(isWanted: (count: number) => boolean): Meaning {
  return ({ healthy, containers }, operator) => {
    const counts = Array.from({ length: containers - healthy + 1 }, (_, more) => healthy + more);
    return operator === 'never' ? counts.some(isWanted) : counts.every(isWanted);
  };
}

const ofService =
  (meaning: Meaning): Meaning =>
  (state, operator) =>
    state.hasService ? meaning(state, operator) : undefined;

const success: Meaning = ({ replies }, operator) => {
  if (!replies.includes(true)) return undefined;
  const window = replies.slice(replies.indexOf(true) + 1).slice(-10);
  const good = window.filter(Boolean).length;
  return operator === 'always' ? window.length - good <= 2 : good >= 8;
};

const conditions: Record<Condition['kind'], Record<string, Meaning>> = {
  running: {
    'web.running >= 1': running((count) => count >= 1),
    'web.running > 3': running((count) => count > 3),
    'web.running = 3': running((count) => count === 3),
    'web.running <= 3': running((count) => count <= 3),
    'web.running < 3': running((count) => count < 3),
  },
  responds: { 'web responds': ({ replies }) => replies.at(-1) },
  success: { 'web.success >= 80% over 10s': success },
  'keeps its data': { 'web keeps its data': ({ hasData }) => hasData },
  'has quorum': { 'has quorum': ({ hasQuorum }) => hasQuorum },
  converged: { 'converged web': ofService(({ isConverged }) => isConverged) },
  'all converged': {
    'all converged': ({ leader, isConverged, hasService }) =>
      leader !== undefined && (isConverged || !hasService),
  },
  'all settled': { 'all settled': ({ isConverged, nodes }) => isConverged && nodes?.length === 4 },
  leader: {
    leader: ({ leader }) => leader !== undefined,
    'leader manager2': ({ leader }) => leader === 'manager2',
  },
  managers: {
    'managers 3': ({ managers }) => managers === 3,
    'managers 2': ({ managers }) => managers === 2,
  },
  node: { 'node worker1 ready': ({ nodes }) => nodes?.includes('worker1') },
  tasks: { 'tasks web 3': ofService(({ tasks }) => tasks === 3) },
  update: { 'update web completed': ofService(({ update }) => update === 'completed') },
  failed: { 'failed web': ofService(({ hasFailed }) => hasFailed) },
  image: { 'image web nginx:1': ofService(({ images }) => images === 'nginx:1') },
};

const machine = fc.constantFrom(...machines);
const action = fc.oneof(
  fc.tuple(fc.constantFrom('crash', 'pause', 'isolate'), machine).map((words) => `lab ${words.join(' ')}`),
  fc.constantFrom(`lab crash ${machines.join(' ')}`, 'lab repair'),
  fc.constantFrom(1, 3, 4).map((replicas) => `docker service scale -d web=${replicas} &`),
  fc.constantFrom(
    'docker service update -d --image nginx:2 web &',
    'docker node update --availability drain manager2 &',
  ),
);
const plans = fc.record({
  seed: fc.nat(999).map(String),
  behaviour: fc.constantFrom('', '', '--healthy-after 4s', '--exit 1 --after 9s'),
  steps: fc.array(fc.record({ action, gap: fc.constantFrom(1, 2, 8, 25, 45) }), {
    minLength: 1,
    maxLength: 4,
  }),
  within: fc.constantFrom(0, 2, 8, 20, 40),
});

/** `never` and `sometimes` ignore a count until it is false for the first time, or the service has converged. */
function withoutStartup(values: readonly (boolean | undefined)[], { states }: Timeline) {
  const start = values.findIndex((value, i) => value === false || states[i]?.isConverged);
  return values.map((value, i) => (start >= 0 && i >= start ? value : undefined));
}

/** Random plans seldom end while a health check is still starting. */
const whileStarting = {
  seed: '1',
  behaviour: '--healthy-after 4s',
  steps: [{ action: 'lab repair', gap: 2 }],
  within: 2,
};

/** With a count that stays true and one that never is, each operator holds and fails, whatever the random plans do. */
const scalingDown = {
  seed: '1',
  behaviour: '',
  steps: [{ action: 'docker service scale -d web=1 &', gap: 25 }],
  within: 2,
};

/** The conditions for which a crash loop is no recovery. */
const needingContainers: Partial<Record<Operator, RegExp>> = {
  always: /running [>=]|converged|tasks|image/,
  never: /running [<=]|tasks/,
};

const seen = new Set<string>();

test.each(Object.entries(conditions))(
  'the verdicts of `%s` equal those of a naive evaluator',
  inFullRun,
  async (kind, forms) => {
    const check = fc.asyncProperty(
      plans,
      fc.constantFrom(...Object.entries(forms)),
      async (plan, [condition, meaning]) => {
        const { seed, behaviour, steps, within } = plan;
        const isCrashLoop = behaviour.includes('--exit');
        const create =
          'docker service create -d --name web --replicas 3 -p 80:80 --mount source=data,target=/data nginx:1';
        const lines: Line[] = [['5s', `${behaviour && `lab image nginx:1 ${behaviour}; `}${create}`]];
        let time = 6;
        for (const { action, gap } of steps) {
          time += gap;
          lines.push([`${time}s`, action]);
        }
        // The run ends 200 ms after the last action, usually in the middle of a fault.
        // Times are compared exactly, and a repeated result comes a few milliseconds before a real one.
        const onSession = ({ swarm }: Session) => sendEveryRequest(swarm);
        const setup = { managers: 3, workers: 1, seed, until: `${time}.2s`, onSession };
        const steady = kind === 'responds' || kind === 'success' ? ({ pace: 'steady' } as const) : {};
        const tail = isCrashLoop ? 345 : 200;
        const unrepaired = await record(lines, setup, { ...steady, repairs: false, tail });
        // `all settled` is about the state after the repair.
        const operators: Operator[] = kind === 'all settled' ? [] : ['always', 'never', 'sometimes'];
        // In a crash loop, a condition that stays true is watched for 15 minutes, which only takes time here.
        if (!isCrashLoop || /^(?:converged|all converged|tasks)$/.test(kind)) operators.push('eventually');
        for (const operator of operators) {
          const isByRequests = kind === 'responds' && /^(?:always|eventually)$/.test(operator);
          const sending = isByRequests ? ({ pace: 'outages' } as const) : steady;
          const repairs = operator === 'eventually';
          const timeline =
            repairs || isByRequests ? await record(lines, setup, { ...sending, repairs, tail }) : unrepaired;
          const text = `${operator} ${condition}${operator === 'sometimes' ? '' : ` within ${within}s`}`;
          const all = timeline.states.map((state) => meaning(state, operator));
          const skipsStartup = /^(?:running|tasks)$/.test(kind) && /^(?:never|sometimes)$/.test(operator);
          const expected = isByRequests
            ? naiveVerdictOfRequests(operator, within, timeline)
            : naiveVerdict(operator, within, skipsStartup ? withoutStartup(all, timeline) : all, timeline, {
                needsContainers: needingContainers[operator]?.test(condition),
              });
          // The evaluator knows only a necessary condition of `all settled`.
          if (kind === 'all settled' && expected === 'held') {
            expect(
              (await runLines([['0s', 'lab property all settled'], ...lines], setup)).properties.failures,
            ).toEqual([]);
            continue;
          }
          const [failure] = (await runLines([['0s', `lab property '${text}'`], ...lines], setup)).properties
            .failures;
          // The evaluator excuses every start-up. A fault ends that, which test/tools/sweep/evidence.slow.test.ts covers.
          const started =
            operator === 'never'
              ? withoutStartup(all, timeline).findIndex((value) => value !== undefined)
              : all.indexOf(true);
          const firstFault =
            lines.find(([, line]) => /\blab (?!image)|reboot|systemctl|docker kill/.test(line))?.[0] ?? '';
          const isEarly =
            Number.parseInt(firstFault, 10) * second <=
            (timeline.states[started]?.at ?? Number.POSITIVE_INFINITY);
          if (/^(?:always|never)$/.test(operator) && isEarly && failure !== undefined) continue;
          const hasTime =
            failure?.verdict === 'violated' && /^(?:always|never)$/.test(operator) && !failure.never;
          const verdict = failure === undefined ? 'held' : hasTime ? `violated at ${failure.at}` : 'failed';
          expect(verdict, text).toBe(expected);
          seen.add(`${operator} ${verdict === 'held'}`);
        }
      },
    );
    const entries = Object.entries(forms);
    const [isUp, hasTooMany] = kind === 'running' ? entries : [];
    await fc.assert(check, {
      numRuns: entries.length + (isUp ? 3 : 1),
      endOnFailure: true,
      examples:
        isUp && hasTooMany
          ? [
              [whileStarting, isUp],
              [scalingDown, isUp],
              [scalingDown, hasTooMany],
            ]
          : [],
    });
  },
);

test('each operator has both held and failed', inFullRun, () => {
  expect(seen.size).toBe(8);
});

const outages = fc.record({
  seed: fc.nat(999).map(String),
  exitsAfter: fc.constantFrom('', '2s', '20s', '40s'),
  fault: fc.constantFrom('crash', 'pause', 'isolate', 'kill web'),
  /** The fault comes at 20 s. */
  statedAt: fc.constantFrom(15, 21, 24, 36),
  within: fc.constantFrom(0, 3, 12, 30, 60),
  operator: fc.constantFrom<Operator>('always', 'never'),
});

const crashLoop = {
  seed: '1',
  exitsAfter: '2s',
  fault: 'kill web',
  statedAt: 15,
  within: 12,
  operator: 'always',
} as const;

test(
  'so do those of a property that is stated during an outage, or that a crash loop meets',
  inBothTiers,
  async () => {
    const verdicts = new Set<string>();
    const check = fc.asyncProperty(
      fc.noBias(outages),
      async ({ seed, exitsAfter, fault, statedAt, within, operator }) => {
        const image = exitsAfter && `lab image app:1 --exit 1 --after ${exitsAfter}; `;
        const lines: Line[] = [
          ['5s', 'docker service create -d --name web --constraint node.role==worker app:1'],
          ['20s', `${image}lab ${fault} worker1`],
          ['30s', 'lab repair'],
        ];
        const setup = { managers: 3, workers: 1, seed, until: '150s' };
        const recorded = await record(lines, setup, { repairs: false, tail: 0 });
        const start = statedAt * second;
        // An outage that is open at the end of the trace is left out.
        const states = recorded.states
          .slice(
            recorded.states.findLastIndex(({ at }) => at <= start),
            recorded.states.findLastIndex(({ healthy }) => healthy > 0) + 1,
          )
          .map((state) => ({ ...state, at: Math.max(state.at, start) }));
        const values = states.map(({ healthy }) => healthy >= 1 === (operator === 'always'));
        const expected = naiveVerdict(
          operator,
          within,
          values,
          { states, end: 0 },
          { needsContainers: true, hasRunBefore: true },
        );
        const text = `${operator} web.running ${operator === 'always' ? '>=' : '<'} 1 within ${within}s`;
        const stated: Line = [`${statedAt}s`, `lab property '${text}'`];
        const inOrder = [...lines, stated].sort(
          ([one], [other]) => Number.parseInt(one, 10) - Number.parseInt(other, 10),
        );
        const [failure] = (await runLines(inOrder, setup)).properties.failures;
        expect(failure === undefined ? 'held' : `violated at ${failure.at}`).toBe(expected);
        verdicts.add(
          failure?.found.match(/crashes soon|when it was stated/)?.[0] ?? failure?.verdict ?? 'held',
        );
      },
    );
    await fc.assert(check, { numRuns: 1 + caseCount(10, 500), examples: [[crashLoop]], endOnFailure: true });
    expect(verdicts).toEqual(new Set(['held', 'violated', 'crashes soon', 'when it was stated']));
  },
);
