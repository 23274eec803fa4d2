// What is worth trying now. The ways out of trouble come first.

import { computed } from '@preact/signals';
import {
  hasQuorum,
  type MachineViewModel,
  type ServiceViewModel,
  type SwarmView,
} from '../../../../lab/observe/view-model/view-model.ts';
import { services, swarms } from '../diagram/swarms.ts';
import { isRepairing } from '../state/lesson.ts';
import { machines } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import {
  type Action,
  availabilityAction,
  failingUpdates,
  inSwarm,
  joinActions,
  loadActions,
  recoveryAction,
  swarmOfService,
} from './actions.ts';
import { nextImage } from './next-image.ts';

const maxSuggestions = 5;

let previous: readonly Action[] = [];

/** The same object while the suggestions are the same. */
export const suggestions = computed(() => {
  const all = isRepairing.value ? [] : candidates();
  const next = all
    .filter(({ what }, i) => all.findIndex((other) => other.what === what) === i)
    .slice(0, maxSuggestions);
  if (JSON.stringify(next) !== JSON.stringify(previous)) previous = next;
  return previous;
});

function candidates(): readonly Action[] {
  const { actions } = texts.value;
  const all = machines.value;
  const [main] = swarms.value;
  const outside = all.filter(({ role, truth }) => role === 'none' && truth === 'on');
  const isSplit = swarms.value.some(({ sides }) => sides) || all.some(({ cutFrom }) => cutFrom);
  const recoveries = [
    ...(['off', 'stopped', 'frozen', 'cut'] as const).flatMap((state) =>
      recoveryAction(all.find(({ truth }) => truth === state)),
    ),
    ...(isSplit ? [{ what: actions.heal, line: 'lab heal' }] : []),
  ];
  if (main === undefined) {
    const inits = outside
      .slice(0, 1)
      .map(({ name }) => ({ what: actions.initSwarm, line: 'docker swarm init', at: name }));
    return [...inits, ...recoveries];
  }
  const ways = swarms.value.filter((swarm) => !hasQuorum(swarm)).flatMap(quorumActions);
  // Without a quorum every other docker command would fail.
  if (!hasQuorum(main)) return [...ways, ...recoveries];
  const paused = services.value.filter(({ update }) => update === 'paused');
  return [
    ...ways,
    ...paused.map((service) =>
      inSwarm(swarmOfService(service), {
        what: actions.rollback(service.name),
        line: `docker service rollback ${service.name}`,
      }),
    ),
    ...services.value.flatMap(remedyActions),
    ...recoveries,
    ...services.value
      .filter(isFailing)
      .map(({ name }) => ({ what: actions.explain(name), line: `lab explain ${name}` })),
    ...(main.oldNodes ?? [])
      .filter(({ role, belief }) => role === 'worker' && belief === 'down')
      .slice(0, 1)
      .map(({ id, name }) => inSwarm(main, { what: actions.removeNode(name), line: `docker node rm ${id}` })),
    ...outside.slice(0, 2).flatMap((machine) => joinActions(machine).slice(0, 1)),
    ...experiments(main, paused.length > 0).map((action) => inSwarm(main, action)),
  ];
}

/** Whether its tasks fail for a reason that only the user can remove. */
function isFailing({ shortage }: ServiceViewModel): boolean {
  return ['unhealthy', 'rejected', 'restarting', 'not restarted', 'unallocated'].includes(
    shortage?.why ?? '',
  );
}

/** The two ways out of a lost quorum: bring a manager back, or continue with a survivor alone. */
function quorumActions({ managers }: SwarmView): readonly Action[] {
  const machineOf = (name: string) => machines.value.find((machine) => machine.name === name);
  const survivor = managers.find(
    ({ name, state }) => ['leads', 'follows', 'asks'].includes(state) && machineOf(name)?.truth !== 'frozen',
  );
  const back = managers
    .filter(({ state }) => state !== 'left')
    .flatMap(({ name }) => recoveryAction(machineOf(name)));
  if (survivor === undefined) return back;
  const line = 'docker swarm init --force-new-cluster';
  return [
    ...back.slice(0, 1),
    { what: texts.value.actions.forceNewCluster(survivor.name), line, at: survivor.name },
    ...back.slice(1),
  ];
}

/** What gives the pending tasks of a service a node. */
function remedyActions(service: ServiceViewModel): readonly Action[] {
  const { actions } = texts.value;
  const { name, pending } = service;
  const remedy = pending?.remedy;
  const action = (what: string, line: string) => [inSwarm(swarmOfService(service), { what, line })];
  const flags = (flag: string, values: readonly string[]) =>
    values.map((value) => `${flag} ${quoted(value)}`).join(' ');
  switch (remedy?.kind) {
    case undefined:
      return [];
    case 'labels':
      return action(
        actions.addLabels(remedy.node, remedy.labels),
        `docker node update ${flags('--label-add', remedy.labels)} ${remedy.node}`,
      );
    case 'constraints':
      return action(
        actions.removeConstraint(name),
        `docker service update ${flags('--constraint-rm', remedy.remove)} ${name}`,
      );
    case 'reservations':
      return action(
        actions.removeReservations(name),
        `docker service update --reserve-cpu 0 --reserve-memory 0 ${name}`,
      );
    case 'scale':
      return action(actions.scale(name, remedy.replicas), `docker service scale ${name}=${remedy.replicas}`);
    case 'node': {
      const machine = machines.value.find((each) => each.name === remedy.node);
      if (machine?.truth !== 'on' || machine.availability === 'active') return recoveryAction(machine);
      return [inSwarm(swarmOfService(service), availabilityAction(machine))];
    }
  }
}

/** A word for bash. Constraints and labels are chosen by users. */
function quoted(word: string): string {
  return /^[\w.=:/@-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

function experiments({ services: own, leader }: SwarmView, isPaused: boolean): readonly Action[] {
  const { actions } = texts.value;
  const members = machines.value.filter(({ swarm }) => swarm === 0);
  const drained = members.find(({ availability }) => availability !== 'active');
  const replicated = own.filter(
    (each) => each.mode === 'replicated' && each.pending === undefined && !isFailing(each),
  );
  const service = replicated.find(({ ports }) => ports.length > 0) ?? replicated[0];
  const worker = members.findLast(
    ({ role, truth, availability }: MachineViewModel) =>
      role === 'worker' && truth === 'on' && availability === 'active',
  );
  const crashLeader =
    leader === undefined ? [] : [{ what: actions.crashLeader, line: `lab crash ${leader}`, breaks: true }];
  const activate = drained === undefined ? [] : [availabilityAction(drained)];
  if (service === undefined) {
    const line = 'docker service create --name web --replicas 5 --publish 80:80 nginx:1.28';
    return [
      ...(own.some(({ name }) => name === 'web') ? [] : [{ what: actions.createWeb, line }]),
      ...crashLeader,
      ...activate,
      ...(worker === undefined
        ? []
        : [{ what: actions.crashMachine(worker.name), line: `lab crash ${worker.name}`, breaks: true }]),
    ];
  }
  const { name, wanted, image } = service;
  const next = nextImage(image);
  const badUpdate = `lab image ${next} --exit 1 --after 2s && docker service update --image ${next} ${name}`;
  // Who has seen a rollback can try when one happens by itself.
  const updates =
    service.update === 'rollback_completed'
      ? failingUpdates(service)
      : [{ what: actions.badImage, line: badUpdate }];
  return [
    { what: actions.scale(name, wanted + 5), line: `docker service scale ${name}=${wanted + 5}` },
    ...loadActions(service),
    ...crashLeader,
    ...(isPaused ? [] : updates),
    ...activate,
    ...(worker === undefined || drained !== undefined
      ? []
      : [{ what: actions.drainMachine, line: `docker node update --availability drain ${worker.name}` }]),
  ];
}
