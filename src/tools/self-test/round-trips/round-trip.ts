// A round trip uses one feature of Docker as a user would, in a healthy swarm, and reads back what it wrote.
// Invariants check the swarm's internal state; round trips check what users see.

import { quoted } from '../../../lab/base/shell-words.ts';
import type { Plan } from '../../../lab/session/plan/plan.ts';
import { racesMember } from '../../../lab/session/races.ts';
import { recordedSeed } from '../../../lab/session/seed-format.ts';
import type { ClusterRequest } from '../../../lab/setup/cluster.ts';
import type { Stream } from '../../../simulation/sim/random.ts';

/**
 * Each step is `COMMAND`, which must succeed, or `COMMAND => PATTERN`, whose output must match a shell pattern.
 * In the output, each line break counts as a space. Steps run on `manager1`, or on the node `$node` if they
 * begin with `@`. `$node` and `$other` are the two workers. A round trip removes what it creates.
 */
export type RoundTrip = readonly string[];

/** A step that disturbs the managers, and ends when they have recovered. */
export const interruption = 'interruption';

const caRotation = 'docker swarm ca --rotate -d';
/** The pause outlasts an election timeout. A leader that kept its term would mark the nodes down afterwards. */
const leaderChange =
  'name=$(lab status | grep ^leader | cut -c 9-); lab pause $name; sleep 21; lab resume $name; sleep 15; lab wait has quorum; sleep 15';

/** `lab expect` has no condition for an output, so it is given one that is false. */
const checkFunction = [
  'check() { out=$(timeout 5m ssh "$1" "node=$node other=$other; $2" 2>&1); code=$?; out=$(echo -n "$out" | tr "\\n" " ")',
  'if [ $# = 2 ]; then [ $code = 0 ]; else [[ $out == $3 ]]; fi',
].join('; ');
const onFailure = `lab expect --message "\${3-success} from $2 on $1, not: $out (exit code $code)" managers 0`;

const cluster: Omit<ClusterRequest, 'managers'> = {
  workers: 2,
  nodes: {
    worker1: { generic: 'fpga=a,fpga=b', engineLabels: { disk: 'ssd' }, csi: { disks: 'zone=a' } },
    worker2: { generic: 'gpu=2', platform: 'linux/arm64', plugins: ['Log/loki'] },
  },
};

/** A plan that runs these round trips one after the other. */
export function roundTripPlan(seed: string, trips: readonly RoundTrip[], random: Stream): Plan {
  const [node, other] = random.draw(2) === 0 ? ['worker1', 'worker2'] : ['worker2', 'worker1'];
  const managers = random.draw(3) === 0 ? 3 : 1;
  const lineOf = (step: string): string => {
    if (step === interruption) return managers > 1 ? leaderChange : caRotation;
    const [command = '', ...pattern] = step.replace(/^@/, '').split(' => ');
    return ['check', step.startsWith('@') ? '$node' : 'manager1', ...[command, ...pattern].map(quoted)].join(
      ' ',
    );
  };
  const lines = [
    `node=${node} other=${other}; ${checkFunction} || ${onFailure}; }`,
    ...trips.flat().map(lineOf),
  ];
  return {
    swarmlab: 'plan',
    version: 1,
    ...recordedSeed(seed),
    cluster: { managers, ...cluster },
    ...racesMember({ seed }),
    lines: lines.map((type) => ({ at: '0s', type })),
  };
}
