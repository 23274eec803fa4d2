// Generated tests: a layout, one property and a fault schedule, from a number.

import { parseSchedule } from '../../../../src/lab/session/faults/schedule.ts';
import { type ExportedTest, exportTest } from '../../../../src/tools/export/script.ts';
import { scriptWorkload } from '../../../../src/tools/run/script-workload.ts';
import { Dice } from '../generator/dice.ts';

export const patterns = ['machine', 'zone', 'reboot', 'sequence', 'update'] as const;
export type Pattern = (typeof patterns)[number];

export interface GeneratedTest {
  readonly name: string;
  readonly pattern: Pattern;
  readonly managers: number;
  readonly workers: number;
  /** As `MACHINE:zone=a`. */
  readonly labels: readonly string[];
  readonly script: string;
  readonly faults: string;
}

const zones = ['a', 'b', 'c'];

export function generateTest(number: number): GeneratedTest {
  const dice = new Dice(`verdict ${number}`);
  const pattern = patterns[number % patterns.length] ?? 'machine';
  const [managers, workers] = [dice.pick([1, 3, 3, 3]), dice.between(2, 3)];
  const names = (role: string, length: number) => Array.from({ length }, (_, i) => `${role}${i + 1}`);
  const machines = [...names('manager', managers), ...names('worker', workers)];
  const labels = machines.map((name, i) => `${name}:zone=${zones[i % zones.length]}`);
  const replicas = dice.between(2, 4);
  const maybe = (percent: number, flags: string): string => (dice.chance(percent) ? ` ${flags}` : '');
  const web = [
    maybe(40, '--placement-pref spread=node.labels.zone'),
    maybe(30, '--constraint node.role==worker'),
    maybe(25, `--replicas-max-per-node ${replicas > workers ? 2 : 1}`),
    maybe(40, '--update-order start-first'),
    ` --update-delay ${dice.pick([2, 5, 8])}s`,
  ];
  const db = [
    maybe(40, `--constraint node.labels.zone==${dice.pick(zones)}`),
    maybe(25, '--restart-condition on-failure'),
    maybe(30, '--restart-delay 15s'),
  ];
  const within = `within ${dice.pick([10, 20, 30, 45, 60])}s`;
  const ofWeb = [`web.running >= ${replicas} ${within}`, `web.running >= ${replicas - 1} ${within}`];
  const others = [`db.running >= 1 ${within}`, `converged web ${within}`, `has quorum ${within}`];
  const property = dice.pick(
    pattern === 'update' ? [...ofWeb, `eventually all converged ${within}`] : [...ofWeb, ...others],
  );
  const script = [
    'set -e',
    `lab cluster --managers ${managers} --workers ${workers} ${labels.map((label) => `--label ${label}`).join(' ')}`,
    `docker service create -d --name web --replicas ${replicas}${web.join('')} web:1`,
    'lab wait converged web',
    `docker service create -d --name db${db.join('')} db:1`,
    'lab wait converged db',
    'lab wait 5s',
    `lab property '${property}'`,
    ...(pattern === 'update' ? ['docker service update -d --image web:2 web', 'lab faults begin'] : []),
    '',
  ].join('\n');
  return {
    name: `${pattern}-${number}`,
    pattern,
    managers,
    workers,
    labels,
    script,
    faults: faultsOf(pattern, machines, dice),
  };
}

function faultsOf(pattern: Pattern, machines: readonly string[], dice: Dice): string {
  const first = dice.pick(machines);
  const second = dice.pick(machines.filter((name) => name !== first));
  const orderly = dice.pick(['reboot', 'reboot', 'daemon-restart']);
  switch (pattern) {
    case 'machine':
      return `${dice.pick(['crash', 'crash', 'isolate', 'pause', 'drain'])} ${first} at 1s for ${dice.pick([30, 80])}s`;
    case 'zone':
      return `${dice.pick(['crash', 'partition'])} zone=${dice.pick(zones)} at 1s for 80s`;
    case 'reboot':
      return `reboot ${first} at 1s`;
    case 'sequence':
      return dice.chance(50)
        ? `${orderly} ${first} at 1s; ${orderly} ${second} at ${dice.pick([20, 50])}s`
        : `crash ${first} at 1s for 30s; crash ${second} at ${dice.pick([20, 50])}s for 30s`;
    case 'update':
      return dice.chance(50)
        ? `${orderly} ${first} at ${dice.between(1, 8)}s`
        : `crash ${first} at ${dice.between(1, 8)}s for 60s`;
  }
}

export function exportGenerated(
  { name, script: text, faults }: Pick<GeneratedTest, 'name' | 'script' | 'faults'>,
  seed = '1',
  otherSeeds = 0,
): Promise<ExportedTest> {
  const workload = scriptWorkload({ file: `${name}.sh`, text }, () => {});
  const schedule = parseSchedule('faults', faults);
  return exportTest({
    name,
    source: { kind: 'script', text },
    test: { workload, seed },
    schedule,
    skipsRepair: false,
    otherSeeds,
  });
}
