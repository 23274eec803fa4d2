// The commands that the page suggests for the current state of the swarm. Commands that repair it come first.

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

/** The suggested actions. The array keeps its identity while they are unchanged. */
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

/** Whether a service's tasks fail or wait for a reason that only the user can remove. `lab explain` has the fixes. */
function isFailing({ shortage, pending }: ServiceViewModel): boolean {
  const reasons = ['unhealthy', 'rejected', 'restarting', 'not restarted', 'unallocated'];
  return pending !== undefined || reasons.includes(shortage?.why ?? '');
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

function experiments({ services: own, leader }: SwarmView, isPaused: boolean): readonly Action[] {
  const { actions } = texts.value;
  const members = machines.value.filter(({ swarm }) => swarm === 0);
  const drained = members.find(({ availability }) => availability !== 'active');
  const replicated = own.filter((each) => each.mode === 'replicated' && !isFailing(each));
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
  // After a completed rollback, suggest updates that show when Swarm rolls back by itself.
  const updates =
    service.update === 'rollback_completed'
      ? failingUpdates(service)
      : [{ what: actions.badImage, line: badUpdate }];
  // Do not suggest scaling a service with data: new replicas would start without it, or write to the same volume.
  const hasData = machines.value.some(({ volumes }) =>
    volumes?.some(({ role }) => role?.owner === name || role?.owner.startsWith(`${name}.`)),
  );
  const scale = { what: actions.scale(name, wanted + 5), line: `docker service scale ${name}=${wanted + 5}` };
  return [
    ...(hasData ? [] : [scale]),
    ...loadActions(service),
    ...crashLeader,
    ...(isPaused ? [] : updates),
    ...activate,
    ...(worker === undefined || drained !== undefined
      ? []
      : [{ what: actions.drainMachine, line: `docker node update --availability drain ${worker.name}` }]),
  ];
}
