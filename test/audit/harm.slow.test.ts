// Generated workloads about which the judge and the auditor once disagreed. Each has a remedy, or says why it has none.

import { expect, test } from 'vitest';
import { inBothTiers, tierItems } from '../support/tiers.ts';
import { unwrapped } from '../tools/report/unwrapped.ts';
import { auditWith, frontEnds } from './auditor.ts';
import { type Incident, stepOf } from './incident.ts';

const usual = {
  seed: '1',
  managers: 3,
  workers: 3,
  image: 'plain:1',
  condition: 'one',
  limit: 40,
  asked: 80,
} as const;
const volume = { '--mount': 'source=data,target=/data' };
const onWorkers = { '--constraint': 'node.role==worker' };
const slowCheck = {
  '--health-cmd': '/check',
  '--health-interval': '10s',
  '--health-start-period': '1m',
  '--health-start-interval': '5s',
};

const workloads: readonly [string, keyof typeof frontEnds, Incident, RegExp][] = [
  [
    'with more managers, web starts on another machine, and an election moves it from its data',
    'fix of a run',
    {
      ...usual,
      seed: '166261',
      condition: 'spread',
      inactive: { worker2: 'drain', worker3: 'drain', manager1: 'drain' },
      flags: { '--replicas': '1', '--restart-delay': '5s', ...slowCheck, ...volume },
      steps: ['torn-write manager2 at 30s for 30s', 'cut manager1 at 34s for 1m'].map(stepOf),
    },
    / fix Use 5 managers \(--set managers=5\), which [^,]+, and pin web to the machine with its data/,
  ],
  [
    'a node that is activated before the network is repaired takes the task that has data',
    'advice',
    {
      ...usual,
      seed: '167081',
      managers: 5,
      inactive: { worker2: 'pause', worker3: 'drain', manager1: 'pause' },
      flags: {
        '--replicas': '3',
        ...onWorkers,
        '--replicas-max-per-node': '1',
        '--restart-delay': '5s',
        '--health-cmd': '/check',
        '--health-interval': '30s',
        ...volume,
      },
      steps: ['cut worker1 at 30s', 'drain worker2 at 32s for 8s'].map(stepOf),
    },
    /^You can: Repair the network\./,
  ],
  [
    'a node that returns starts the next task while it stops the old one',
    'fix of a run',
    {
      ...usual,
      seed: '167105',
      managers: 1,
      workers: 2,
      image: 'big:1',
      condition: 'responds',
      limit: 60,
      flags: {
        '--replicas': '2',
        ...onWorkers,
        '--replicas-max-per-node': '1',
        '--restart-condition': 'none',
        '--update-order': 'start-first',
        ...volume,
      },
      steps: ['drain worker1 at 30s for 100s', 'cut manager1 at 32s for 30s'].map(stepOf),
    },
    / fix Restart web on any exit/,
  ],
  [
    'the same happens to two replicas on one volume',
    'fix of a run',
    {
      ...usual,
      seed: '168238',
      workers: 2,
      labelled: ['worker1', 'worker2'],
      inactive: { worker2: 'drain' },
      flags: {
        '--replicas': '2',
        '--constraint': 'node.labels.disk==ssd',
        '--restart-condition': 'none',
        ...slowCheck,
        ...volume,
      },
      steps: ['crash worker1 at 30s for 8s', 'partition worker1 at 1m for 1m'].map(stepOf),
    },
    / fix Restart web on any exit/,
  ],
  [
    'a fault that comes after the failure lets a wait time out',
    'fix of a run',
    {
      ...usual,
      seed: '167122',
      flags: {
        '--replicas': '2',
        ...onWorkers,
        '--restart-delay': '20s',
        '--update-order': 'start-first',
        '--stop-grace-period': '25s',
      },
      steps: ['30 service update -d --image slow:2 web', 'torn-write worker1 at 32s for 100s'].map(stepOf),
      moment: { at: 33, expects: 'responds', waits: true },
    },
    /^(?!.* 3 replicas)/,
  ],
  [
    'a pin that follows a forced new cluster can come too late',
    'advice',
    {
      ...usual,
      seed: '2064',
      managers: 2,
      workers: 1,
      asked: 35,
      flags: { '--replicas': '1', '--constraint': 'node.role==manager', ...volume },
      steps: [stepOf('crash manager1 at 30s for 100s')],
    },
    /^You can: Restart manager1\.(?!.*force-new-cluster)/,
  ],
  [
    'tasks run on while their node is cut off, and are stopped for good when it returns',
    'fix of a run',
    {
      ...usual,
      seed: '4021',
      managers: 1,
      workers: 2,
      inactive: { worker2: 'drain', manager1: 'drain' },
      flags: { '--replicas': '2', ...onWorkers, '--restart-max-attempts': '1' },
      steps: ['crash worker1 at 30s for 800ms', 'cut manager1 at 34s for 1m'].map(stepOf),
      moment: { at: 40, expects: '>=' },
    },
    /^(?!.* fix Shorten).* FAILED /,
  ],
  [
    'a forced update starts one replica on the volume of another that is still stopping',
    'advice',
    {
      ...usual,
      seed: '20270151',
      workers: 2,
      image: 'late:1',
      flags: {
        '--replicas': '2',
        ...onWorkers,
        '--replicas-max-per-node': '1',
        '--restart-condition': 'none',
        '--update-order': 'start-first',
        ...volume,
      },
      steps: [stepOf('crash worker1 at 30s')],
    },
    /^You can: Restart worker1\.(?!.*--force)/,
  ],
  [
    'a pass says that a Redis with an append-only file has started empty',
    'fix of a run',
    {
      ...usual,
      condition: 'quorum',
      image: 'redis:7 redis-server --appendonly yes',
      flags: { '--replicas': '1', '--constraint': 'node.hostname==worker1' },
      steps: [stepOf('kill web on worker1 at 30s')],
    },
    /^$/,
  ],
  [
    'so does the pass of a test that has only an assertion',
    'fix of a run',
    {
      ...usual,
      flags: { '--replicas': '1', ...onWorkers, ...volume },
      inactive: { worker2: 'pause', worker3: 'pause' },
      steps: [stepOf('30 node update --availability active worker2'), stepOf('drain worker1 at 32s')],
      moment: { at: 50, expects: '>=' },
    },
    /^$/,
  ],
];

/** The gate has their rules in another workload here, or in `data-fixes` and `judge` of test/tools/diagnosis. */
const costlySeeds = ['166261', '167122', '168238'];

test.each(tierItems(workloads, { inGate: ([, , { seed }]) => !costlySeeds.includes(seed) }))(
  '%s',
  inBothTiers,
  async (_, frontEnd, incident, expected) => {
    const { findings, said } = await auditWith(frontEnds[frontEnd], incident);
    expect(findings.falseClaims).toEqual([]);
    if (said === '') expect(findings.checked.get('empty start in a pass')).toBe(1);
    expect(unwrapped(said)).toMatch(expected);
  },
);
