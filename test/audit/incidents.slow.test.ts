// An incident for each kind of false claim that swarmlab has made. The auditor must check that claim, and find it true.
// `npm run mutants -- claims` puts each of those faults back, and this file must then fail.

import { expect, test } from 'vitest';
import { auditWith, frontEnds } from './auditor.ts';
import { type Incident, stepOf } from './incident.ts';

const onWorkers = { '--replicas': '1', '--constraint': 'node.role==worker' };
const pinned = { '--replicas': '1', '--constraint': 'node.hostname==worker1' };
const badRelease = (image: string) =>
  `30 service update -d --image ${image} web; 130 service rollback -d web`;

interface Case extends Partial<Omit<Incident, 'steps'>> {
  readonly name: string;
  readonly frontEnd: keyof typeof frontEnds;
  readonly steps?: readonly string[];
  /** The kind of claim that the case is about. */
  readonly checks: string;
  readonly says: RegExp;
}

const cases: readonly Case[] = [
  {
    name: 'an outage includes the start of the program',
    frontEnd: 'explain at the end',
    image: 'late:1',
    flags: pinned,
    steps: ['kill web on worker1 at 30s'],
    checks: 'length',
    says: /down for 26s.*20s {2}the program of web.1 starts/s,
  },
  {
    name: 'the turns of a crash loop are one outage, and its phase is the loop',
    frontEnd: 'explain at the end',
    steps: [badRelease('exiting:2')],
    checks: 'who rolled back',
    says: /manually rolled back.*1m\d+s {2}web.1 fails and is restarted/s,
  },
  {
    name: 'a rollback in progress is put down to the update',
    frontEnd: 'explain early',
    image: 'late:1',
    flags: { ...onWorkers, '--rollback-delay': '20s' },
    asked: 50,
    steps: ['30 service update -d --update-failure-action rollback --image exiting:2 web'],
    checks: 'blame',
    says: /types "docker service update/,
  },
  {
    name: 'a paused update is put down to the failure that the updater has counted',
    frontEnd: 'explain at the end',
    flags: { ...onWorkers, '--restart-max-attempts': '1' },
    steps: ['30 service update -d --image sick:2 web', 'registry at 1m for 100s'],
    checks: 'blame',
    says: /^[^\n]*paused, because [^\n]*health check/,
  },
  {
    name: 'no constraint is blamed for a release that cannot run anywhere',
    frontEnd: 'report',
    flags: { ...pinned, '--restart-delay': '20s' },
    limit: 10,
    steps: ['30 service update -d --image missing:2 web', 'drain worker1 at 37s for 1m'],
    checks: 'phase no node',
    says: /No such image/,
  },
  {
    name: 'a quorum that was lost for a moment is not the cause of a long election',
    frontEnd: 'report',
    condition: 'quorum',
    steps: ['crash manager1,manager2 at 30s for 800ms'],
    checks: 'cause election',
    says: /^(?!.*have no quorum)/s,
  },
  {
    name: 'one restart is no loop',
    frontEnd: 'explain at the end',
    flags: { ...onWorkers, '--restart-max-attempts': '1' },
    steps: [badRelease('crashing:2')],
    checks: 'phase not restarted',
    says: /^(?!.*again and again).*web.1 is not restarted/s,
  },
  {
    name: 'a service is explained while no manager runs',
    frontEnd: 'explain at the end',
    managers: 1,
    steps: ['crash manager1 at 30s'],
    checks: 'forecast nothing changes',
    says: /manager1 loses power/,
  },
  {
    name: 'an outage includes the time in which the program hangs',
    frontEnd: 'explain at the end',
    flags: { ...onWorkers, '--health-cmd': '/check', '--health-interval': '10s' },
    steps: [badRelease('hanging:2')],
    checks: 'phase hang',
    says: /the program of web.1 hangs/,
  },
  {
    name: 'a start-first update without a health check has an outage, and advice for the next time',
    frontEnd: 'explain at the end',
    flags: { ...onWorkers, '--update-order': 'start-first' },
    steps: ['30 service update -d --image slow:2 web'],
    checks: 'necessity',
    says: /down for 4\ds.*Add a health check/s,
  },
  {
    name: 'a change of leader is not blamed for a worker that is cut off',
    frontEnd: 'explain at the end',
    flags: pinned,
    steps: ['crash manager1 at 30s', 'cut worker1 at 32s for 55s'],
    checks: 'blame',
    says: /web.1 is new\.\n +\S+ +The network cuts off worker1/,
  },
  {
    name: 'a forecast knows that a program will listen',
    frontEnd: 'explain early',
    steps: ['30 service update -d --image slow:2 web'],
    checks: 'forecast inTime',
    says: /Next: In .* the program of web.1 listens/,
  },
  {
    name: 'an election long before a violation is no cause of it',
    frontEnd: 'report',
    flags: { '--replicas': '2', '--constraint': 'node.role==worker' },
    condition: 'spread',
    limit: 120,
    steps: ['cut worker1 at 20s for 30s', 'restart worker1 at 30s', 'crash manager1 at 1m'],
    checks: 'does not end',
    says: /tasks of web on worker1 elsewhere[^.]+\.\s+Containers of web: 2 on worker2. Before the fault: 1 on worker1 and 1 on worker2/,
  },
  {
    name: 'the outage of an invariant ends',
    frontEnd: 'report',
    flags: pinned,
    condition: 'invariant',
    steps: ['kill web on worker1 at 30s'],
    checks: 'length',
    says: /outage +6s/,
  },
  {
    name: 'the figures of the run itself come first',
    frontEnd: 'report',
    condition: 'quorum',
    limit: 20,
    steps: ['crash manager1,manager2 at 30s for 1m'],
    checks: 'outage of this run',
    says: /outage +1m\d+s; without a repair, it lasts until a majority/,
  },
  {
    name: 'a majority that is connected is electing',
    frontEnd: 'report',
    condition: 'quorum',
    steps: ['cut manager1 at 30s'],
    checks: 'cause election',
    says: /The managers are electing a leader/,
  },
  {
    name: 'a restart delay is not blamed for a loop that a rollback ends',
    frontEnd: 'measurement',
    steps: [badRelease('missing:2')],
    checks: 'setting --update-failure-action',
    says: /"kind":"crash loop"/,
  },
  {
    name: 'no setting is named before a wait that a repair ends',
    frontEnd: 'measurement',
    flags: pinned,
    steps: ['crash worker1 at 30s for 1m'],
    checks: 'setting --constraint',
    says: /\{"kind":"heartbeats","task"/,
  },
  {
    name: 'a replica that is pending throughout is no phase',
    frontEnd: 'measurement',
    flags: {
      ...onWorkers,
      '--replicas': '3',
      '--replicas-max-per-node': '1',
      '--health-cmd': 'true',
      '--health-interval': '10s',
    },
    condition: 'all',
    steps: ['kill web on worker1 at 30s'],
    checks: 'phase health check',
    says: /"kind":"health check"/,
  },
  {
    name: 'the join of an overlay is a phase',
    frontEnd: 'measurement',
    flags: { ...pinned, '--network': 'back' },
    race: 'slow-joins',
    steps: ['crash worker1 at 30s for 1m'],
    checks: 'phase overlay join',
    says: /"kind":"overlay join"/,
  },
  {
    name: 'a program that listens late is a phase, and not the interval of its probes',
    frontEnd: 'measurement',
    image: 'late:1',
    flags: {
      ...pinned,
      '--health-cmd': '/check',
      '--health-start-period': '1m',
      '--health-start-interval': '5s',
    },
    steps: ['kill web on worker1 at 30s'],
    checks: 'phase program start',
    says: /"kind":"program start","task":"web.1","seconds":(19\.9|20)/,
  },
  {
    name: 'a global service waits for its machine, and has no pending task',
    frontEnd: 'measurement',
    flags: { '--mode': 'global', '--constraint': 'node.role==worker' },
    condition: 'all',
    steps: ['crash worker1 at 30s for 1m'],
    checks: 'phase machine',
    says: /^(?!.*"no node")/,
  },
  {
    name: 'the fault of a paused node is not why a task finds no node',
    frontEnd: 'explain early',
    inactive: { worker2: 'pause' },
    steps: ['one-way worker2 at 29s', 'crash worker1 at 30s'],
    asked: 80,
    checks: 'blame',
    says: /worker2 is paused and worker1 is off/,
  },
  {
    name: 'a replacement is put down to the fault that ended the old task',
    frontEnd: 'explain at the end',
    flags: { '--replicas': '1', '--restart-delay': '20s', '--constraint': 'node.hostname==manager2' },
    steps: ['crash manager2 at 30s for 800ms', 'crash manager1 at 32s'],
    checks: 'blame',
    says: /^[^\n]*\n[^\n]*manager2 loses power/,
  },
  {
    name: 'a task that a reboot has stopped has not exited by itself',
    frontEnd: 'report',
    flags: { ...pinned, '--restart-condition': 'none', '--dispatcher-heartbeat': '30s' },
    steps: ['reboot worker1 at 37s'],
    checks: 'cause shortfall',
    says: /worker1 restarted/,
  },
  {
    name: 'a slot without a node does not delay the requests that another slot answers',
    frontEnd: 'report',
    seed: '20271402',
    workers: 1,
    flags: { ...onWorkers, '--replicas': '2', '--replicas-max-per-node': '1', '--restart-delay': '20s' },
    condition: 'responds',
    limit: 10,
    steps: ['cut manager1 at 0s for 30s', '30 service update -d --image slow:2 web'],
    checks: 'phase program start',
    says: /45s {2}the program of web.1 starts/,
  },
  {
    name: 'a fault is not blamed for a node that was drained before it',
    frontEnd: 'explain early',
    flags: { '--mode': 'global', '--constraint': 'node.role==worker' },
    asked: 50,
    steps: ['5 node update --availability drain worker2', 'pause worker2 at 37s for 1m'],
    checks: 'blame',
    says: /skips worker2: drain.*Also in force:.*worker2 freezes/s,
  },
  {
    name: 'a fault is blamed for a node that was drained after it',
    frontEnd: 'explain early',
    flags: pinned,
    asked: 70,
    steps: ['crash worker1 at 30s', '55 node update --availability drain worker1'],
    checks: 'blame',
    says: /^(?:(?!Also in force).)*worker1 loses power/s,
  },
  {
    name: 'an outage does not end while all machines are off',
    frontEnd: 'report',
    managers: 1,
    workers: 1,
    flags: pinned,
    limit: 40,
    steps: ['crash manager1 at 29s for 30s', 'crash worker1 at 30s'],
    checks: 'does not end',
    says: /Without a repair, no manager runs/,
  },
  {
    name: 'no constraint is blamed if the only other node could not pull the image',
    frontEnd: 'report',
    managers: 1,
    workers: 1,
    limit: 60,
    steps: ['crash worker1 at 30s', 'cut manager1 at 32s'],
    checks: 'phase no node',
    says: /waits for a suitable node(?! \(--constraint)/,
  },
  {
    name: 'the stop grace period is not blamed while the machine is frozen',
    frontEnd: 'explain at the end',
    image: 'stubborn:1',
    flags: pinned,
    steps: ['30 service update -d --image plain:1 web', 'pause worker1 at 34s for 10s'],
    checks: 'phase old task',
    says: /3s {2}web.1 waits for its old task to stop\s+10s {2}worker1 is off or not connected/,
  },
  {
    name: 'a read of labels is no read of a status',
    frontEnd: 'caveats',
    seed: '2',
    checks: 'script passes',
    says: /\[\]$/,
  },
  {
    name: 'a paused deploy has its stack',
    frontEnd: 'caveats',
    seed: '3',
    checks: 'caveat failed-deploy',
    says: /went on"/,
  },
  {
    name: 'the stack check blames a policy only if it has given up',
    frontEnd: 'stack check',
    seed: '39',
    checks: 'stack check interval',
    says: /"max_attempts":50.*waits 3m40s for a health check/s,
  },
  {
    name: 'each part of a fix is needed',
    frontEnd: 'fix of a run',
    flags: { ...onWorkers, '--replicas': '2', '--dispatcher-heartbeat': '30s', '--restart-delay': '1m' },
    condition: 'all',
    limit: 40,
    steps: ['crash worker1 at 30s'],
    checks: 'fix without a part',
    says: /fix .*, and .*Tested in this run only/s,
  },
];

test.each(cases)('$name', async ({ frontEnd, steps = [], checks, says, name: _, ...given }) => {
  const incident: Incident = {
    ...{ seed: '7', managers: 3, workers: 2, image: 'plain:1', flags: onWorkers },
    ...{ condition: 'one', limit: 5, asked: 40 },
    ...given,
    steps: steps.map(stepOf),
  };
  const { findings, said, text } = await auditWith(frontEnds[frontEnd], incident);
  expect(findings.falseClaims, text).toEqual([]);
  expect([...findings.checked.keys()], text).toContain(checks);
  expect(said.replace(/\n {12}/g, ' ')).toMatch(says);
});
