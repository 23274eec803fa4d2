// What users wait for, beside the last release.

import { resolve } from 'node:path';
import { buildOfCommit } from '../last-release/build.ts';
import { lastRelease } from '../last-release/known-differences.ts';
import type { Benchmark } from './benchmark.ts';
import { type Command, cpuTime, program, swarmlab, written } from './processes.ts';
import { isSmall, sized } from './size.ts';
import { smallScript } from './start.ts';

interface Comparison extends Pick<Benchmark, 'name' | 'description'> {
  readonly command: Command;
  /** Default: 1.15. */
  readonly budget?: number;
  /** Short runs vary most, so they get more. Default: 2. */
  readonly rounds?: number;
}

const pathOf = (name: string): string => resolve('test/bench/workloads', name);

const propertyTest = `import { holds, plans } from 'swarmlab/testing';
const setup = ['docker service create --name web --replicas 3 nginx'];
await holds('web.running >= 1 within 2m', 'eventually web.running = 3')
  .assert(plans({ managers: [3], workers: [2], setup }), { numRuns: ${sized(20, 1)}, seed: 1 });`;

const largeSwarm = `import { workload } from ${JSON.stringify(resolve('sim-scenarios/large/swarm3k.ts'))};
export default workload({ workers: ${sized(470, 2)}, tasks: ${sized(3_500, 70)}, services: 7 });`;

const commits = `import * as raft from 'swarmlab/raft';
import { commitEntries } from ${JSON.stringify(pathOf('raft-pump.ts'))};
commitEntries(raft, 5, ${sized(400_000, 100)});`;

const smallStack = written('small.yml', 'services: { web: { image: nginx } }');

const comparisons: readonly Comparison[] = [
  {
    name: 'tour',
    description: 'a run of `tour.ts`',
    command: swarmlab('run', 'sim-scenarios/tour.ts'),
    rounds: 5,
  },
  {
    name: 'seeds',
    description: '`random-faults.ts` with 20 seeds',
    command: swarmlab('run', 'sim-scenarios/random-faults.ts', '--seeds', sized('1..20', '1')),
  },
  {
    name: 'holds',
    description: '`holds` with 20 random plans of one service',
    command: program(propertyTest),
    budget: 1.1,
  },
  {
    name: 'campaign',
    description: 'a failing campaign of a script, with 20 seeds, shrinking and the report',
    command: {
      ...swarmlab('campaign', pathOf('maintenance.sh'), '--processes', '1', '--seeds', sized('1..20', '1')),
      exitCode: 1,
    },
    budget: 1.05,
  },
  {
    name: 'check',
    description: '`check` of 24 services, with fixes',
    command: swarmlab('check', sized(pathOf('eight-sites.yml'), smallStack)),
  },
  {
    name: 'large',
    description: '470 workers and 3,500 tasks: deployment, a lost leader and an update',
    command: swarmlab('run', written('large.ts', largeSwarm)),
  },
  {
    name: 'raft',
    description: '`swarmlab/raft` commits 400,000 entries on 5 nodes',
    command: { args: ['--import', resolve('test/support/strip-types.js'), ...program(commits).args] },
    rounds: 3,
  },
  { name: 'start', description: 'a script of two commands', command: smallScript, rounds: 11 },
];

/** With `--small` it is the checkout, because a shallow clone lacks the commit. */
const buildOfRelease = (): string => (isSmall ? '.' : buildOfCommit(lastRelease));

export const besideLastRelease = comparisons.map(
  ({ command, ...comparison }): Benchmark => ({
    budget: 1.15,
    rounds: 2,
    ...comparison,
    workload: () => cpuTime('.', command),
    reference: () => cpuTime(buildOfRelease(), command),
    referenceName: 'the last release',
    isSideBySide: true,
  }),
);
