// Five managers, five workers and five services run under ten minutes of random faults, chosen by the seed. Then
// all faults are repaired, and every service must converge.
//
// Containers keep running while managers crash and the network partitions. To run many seeds with all invariants:
// swarmlab run sim-scenarios/random-faults.ts --seeds 1..1000 --invariants

import type { Lab, NodeView, Scenario } from 'swarmlab';

const managers = ['manager1', 'manager2', 'manager3', 'manager4', 'manager5'];
const workers = ['worker1', 'worker2', 'worker3', 'worker4', 'worker5'];
const machines = [...managers, ...workers];
/** The average time between faults, in seconds. */
const pace = 20;
/** Virtual minutes of faults. */
const minutes = 10;

function pick<T>(lab: Lab, purpose: string, choices: readonly T[]): T {
  const choice = choices[lab.random(purpose, choices.length)];
  if (choice === undefined) throw new Error('nothing to choose from');
  return choice;
}

/** Splits the machines at random into about a third and the rest. */
function split(lab: Lab): readonly [few: readonly string[], rest: readonly string[]] {
  const few = machines.filter(() => lab.random('split', 3) === 0);
  return [few, machines.filter((machine) => !few.includes(machine))];
}

const isReadyOrLost = ({ name, status }: NodeView): boolean =>
  status === 'ready' || (status === 'down' && workers.includes(name));

/** Injects or repairs one random fault. Crashing a machine that is already down has no effect. */
function randomFault(lab: Lab): void {
  const victim = pick(lab, 'victim', machines);
  switch (lab.random('trouble', 12)) {
    case 0:
    case 1:
      lab.crash(victim);
      return;
    case 2:
    case 3:
      lab.restart(...machines);
      return;
    case 4:
      lab.pause(victim);
      return;
    case 5:
      lab.resume(...machines);
      return;
    case 6:
      lab.partition(...split(lab));
      return;
    case 7:
      lab.cut(...split(lab));
      return;
    case 8:
    case 9:
      lab.heal();
      return;
    case 10: {
      const [few, rest] = split(lab);
      lab.link(few, rest, {
        lossPercent: 5,
        duplicatePercent: 5,
        reorderPercent: 10,
        latency: '20ms',
        jitter: '80ms',
      });
      return;
    }
    default:
      lab.clock(victim, { percent: 90 + lab.random('rate', 21), offset: `${lab.random('offset', 2000)}ms` });
  }
}

/** Wipes the disk of a worker, which restarts outside the swarm. Workers have no vote, so this is tolerated. */
function loseDisk(lab: Lab): string {
  const victim = pick(lab, 'disk', workers);
  lab.crash(victim);
  lab.wipe(victim);
  lab.restart(victim);
  return victim;
}

/** A join that times out continues in the background, so a retry may find the machine already in the swarm. */
function joins(lab: Lab, worker: string): boolean {
  const refusal = lab.rejection(() => lab.at(worker).swarm.join('manager1', lab.swarm.joinToken('worker')));
  return refusal === undefined || refusal.includes('already part of a swarm');
}

/** Runs a random operator command and ignores a rejection. */
function command(lab: Lab, round: number): void {
  const operator = lab.at(pick(lab, 'operator', managers));
  const service = pick(lab, 'service', ['web', 'api', 'cache', 'batch']);
  lab.rejection(() => {
    if (lab.random('command', 2) === 0) operator.service.scale(service, 1 + lab.random('replicas', 6));
    else operator.service.update(service, { image: `${service}:${round}` });
  });
}

export default {
  title: 'Random faults: ten minutes of faults, then every service converges',
  cluster: { managers: 5, workers: 5 },
  limits: { time: '3h' },

  script(lab) {
    lab.say('Five services run on five managers and five workers.');
    for (const name of ['web', 'api', 'cache', 'batch']) {
      const update = { parallelism: 2, delay: '1s' };
      lab.service.create(name, { image: `${name}:0`, replicas: 3, update });
    }
    lab.service.create('agent', { image: 'monitor:3', mode: 'global' });
    lab.untilConverged();
    lab.expect('all converged');

    lab.say(
      'For ten minutes, random faults, repairs and commands follow each other. Repairs are listed as faults too, and also go to healthy machines, where they change nothing.',
    );
    const blank = new Set<string>();
    for (let round = 1; round * pace < minutes * 60; round++) {
      lab.wait(`${pace / 2 + lab.random('pause', pace)}s`);
      randomFault(lab);
      if (lab.random('work', 3) === 0) command(lab, round);
      if (lab.random('disk-loss', 40) === 0) blank.add(loseDisk(lab));
    }

    lab.say('All faults are repaired, and every service converges.');
    lab.heal();
    lab.restart(...machines);
    lab.resume(...machines);
    for (const machine of machines) lab.clock(machine, {});
    lab.link(machines, machines, {
      lossPercent: 0,
      duplicatePercent: 0,
      reorderPercent: 0,
      latency: '200us',
      jitter: '300us',
    });
    lab.untilLeader('5m');
    // The repair may cause one more election, so a join may need several attempts. The new node has the same name
    // as the old one, which stays in the list as down.
    for (const worker of blank) while (!joins(lab, worker)) lab.wait('5s');
    // An update waits indefinitely for its task on a lost node. Removing the node ends the wait.
    lab.until(
      'every machine to be ready and every lost node down',
      () => {
        const nodes = lab.nodes();
        const ready = nodes.filter(({ status }) => status === 'ready').map(({ name }) => name);
        return machines.every((machine) => ready.includes(machine)) && nodes.every(isReadyOrLost);
      },
      '5m',
    );
    for (const node of lab.nodes()) if (node.status === 'down') lab.node.remove(node.id);
    lab.untilConverged(undefined, '10m');
    for (const name of ['web', 'api', 'cache', 'batch', 'agent']) {
      lab.expect(`${name} has converged`, lab.converged(name));
    }
  },
} satisfies Scenario;
