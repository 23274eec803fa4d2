// The swarms with which the page starts: the one that a first-time user sees, an empty one, and bare machines.

import type { Plan } from '../../lab/session/plan/plan.ts';
import { recordedSeed } from '../../lab/session/seed-format.ts';
import { legacySeed } from '../../simulation/sim/seed.ts';

/** With this seed, the page's first suggested actions have their typical outcome. A test checks that. */
export const emptyPlan: Plan = {
  swarmlab: 'plan',
  version: 1,
  ...recordedSeed(legacySeed('swarm')),
  cluster: { managers: 3, workers: 3 },
  lines: [],
};

export const zoneNames = 'abcde';

/**
 * A plan with machines that are in no swarm yet. The machines of each role are assigned to the zones a, b, c ... in
 * turn. A zone is an engine label, because only a member of a swarm can have node labels.
 */
export function barePlan(managers: number, workers: number, zones: number): Plan {
  const inZones = (role: string, count: number) =>
    Array.from(
      { length: count },
      (_, i) => [`${role}${i + 1}`, { engineLabels: { zone: zoneNames.charAt(i % zones) } }] as const,
    );
  const nodes =
    zones > 0 && Object.fromEntries([...inZones('manager', managers), ...inZones('worker', workers)]);
  return { ...emptyPlan, cluster: { managers, workers, ...(nodes && { nodes }) }, fresh: true };
}

/** The name and port are unusual, so that they do not clash with the user's own services. */
const firstService = { name: 'hello', replicas: 5, port: 8088, image: 'nginx:1.28' } as const;

const { name, replicas, port, image } = firstService;
export const firstCommand = `docker service create -d --name ${name} --replicas ${replicas} -p ${port}:80 ${image}`;

/** Sends requests, so that the first screen shows the swarm at work. It runs in a terminal of its own. */
export const firstLoad = { on: 'worker3', type: `lab load --rate 1 --for 1h worker1:${port}` } as const;

/** The virtual time at which the page opens. All tasks of `firstService` are running by then. */
const firstMoment = '10s';

export const firstPlan: Plan = {
  ...emptyPlan,
  lines: [
    { at: '0s', type: firstCommand },
    { at: '9s', ...firstLoad },
  ],
  until: firstMoment,
};
