// The actions in the menus of machines, services and tasks, each with the command that performs it.

import {
  isDaemonDown,
  type MachineViewModel,
  type ServiceViewModel,
  type SwarmView,
  swarmsOf,
  type ViewModel,
} from '../../../../lab/observe/view-model/view-model.ts';
import { networkChoices } from '../diagram/network/open.tsx';
import { servicesById, swarms } from '../diagram/swarms.ts';
import { pictureOf } from '../state/comparison.ts';
import { explain } from '../state/explanation.ts';
import { showsRaft } from '../state/lesson.ts';
import { raftStage, updateChoice } from '../state/views.ts';
import { machines, updates } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { addChoice, labelAction, partitionActions } from './build-actions.ts';
import type { Choice } from './menu.tsx';
import { nextImage } from './next-image.ts';

export interface Action {
  readonly what: string;
  readonly line: string;
  /** The machine to type it on. Default: any that can run it. */
  readonly at?: string;
  /** Whether it is destructive. */
  readonly breaks?: boolean;
  /** Whether it is for the comparison branch. */
  readonly isBeside?: boolean;
}

/** With several swarms, a docker command must go to a manager of the right one. */
export function inSwarm(swarm: SwarmView | undefined, action: Action, all = swarms.value): Action {
  const at =
    swarm?.leader ?? swarm?.managers.find(({ state }) => state === 'follows' || state === 'asks')?.name;
  return all.length > 1 && at !== undefined && action.line.includes('docker ') ? { ...action, at } : action;
}

export function swarmOfService(service: ServiceViewModel): SwarmView | undefined {
  return swarms.value.find(({ services }) => services.includes(service));
}

function whyChoice(name: string, branch?: number): Choice {
  return {
    what: texts.value.actions.why(name),
    choose: () => explain({ name, ...(branch !== undefined && { branch }) }),
  };
}

/** @param branch the comparison branch, if the machine belongs to it */
export function machineActions(name: string, branch: number | undefined): readonly (Action | Choice)[] {
  const isBeside = branch !== undefined;
  const picture = pictureOf(isBeside);
  const machine = picture?.machines.find((each) => each.name === name);
  if (picture === undefined || machine === undefined) return [];
  const isDown = isDaemonDown(machine.truth);
  const commands = isDown ? recoveryAction(machine) : commandsFor(machine, picture);
  return [
    ...commands.map((action) => ({ ...action, isBeside })),
    ...(isDown || machine.swarm === undefined ? [] : [addChoice(isBeside)]),
    whyChoice(name, branch),
  ];
}

/** The commands for a machine whose daemon runs. */
function commandsFor(machine: MachineViewModel, picture: ViewModel): readonly Action[] {
  const { actions } = texts.value;
  const { name, truth, role } = machine;
  const all = swarmsOf(picture);
  const swarm = all[machine.swarm ?? -1];
  return [
    ...(role === 'none'
      ? [...joinActions(machine, all), { what: actions.initSwarm, line: 'docker swarm init', at: name }]
      : []),
    ...(swarm === undefined ? [] : raftActions(swarm, name)),
    { what: actions.crash, line: `lab crash ${name}`, breaks: true },
    ...(truth === 'cut'
      ? recoveryAction(machine)
      : [
          { what: actions.isolate, line: `lab isolate ${name}`, breaks: true },
          ...partitionActions(machine, picture.machines),
        ]),
    { what: actions.freeze, line: `lab pause ${name}`, breaks: true },
    ...(swarm === undefined
      ? []
      : [availabilityAction(machine), labelAction(machine)].map((action) => inSwarm(swarm, action, all))),
  ];
}

/** The Raft experiments for a manager: send a change to a leader, or make a follower start an election. */
function raftActions({ managers, log }: SwarmView, name: string): readonly Action[] {
  const { actions } = texts.value;
  const state = managers.find((each) => each.name === name)?.state;
  if (!showsRaft.value || managers.length < 2) return [];
  if (state === 'leads') {
    const config = `note${(log.at(-1)?.index ?? 0) + 1}`;
    return raftStage.value === undefined
      ? []
      : [{ what: actions.write, line: `echo hello | docker config create ${config} - &`, at: name }];
  }
  if (state !== 'follows' && state !== 'asks') return [];
  const rivals = managers.filter((each) => each.state === 'follows' || each.state === 'asks');
  return [
    { what: actions.timeOut, line: `lab timeout ${name}` },
    ...(raftStage.value === undefined || rivals.length < 2
      ? []
      : [{ what: actions.timeOutAll, line: `lab timeout ${rivals.map((each) => each.name).join(' ')}` }]),
  ];
}

/** The actions that repair the fault of a machine. Empty if the machine has no fault. */
export function recoveryAction(machine: MachineViewModel | undefined): readonly Action[] {
  const { actions } = texts.value;
  switch (machine?.truth) {
    case 'off':
      return [{ what: actions.restart(machine.name), line: `lab restart ${machine.name}` }];
    case 'stopped':
      return [{ what: actions.startDocker(machine.name), line: 'systemctl start docker', at: machine.name }];
    case 'frozen':
      return [{ what: actions.resume(machine.name), line: `lab resume ${machine.name}` }];
    case 'cut':
      return [{ what: actions.heal, line: 'lab heal' }];
    default:
      return [];
  }
}

/** The actions that join the largest swarm, one for each role. The role in the machine's name comes first. */
export function joinActions({ name }: MachineViewModel, all = swarms.value): readonly Action[] {
  const join = all[0]?.join;
  if (join === undefined) return [];
  const roles = name.startsWith('manager')
    ? (['manager', 'worker'] as const)
    : (['worker', 'manager'] as const);
  return roles.map((role) => ({
    what: texts.value.actions.join(name, role),
    line: `docker swarm join --token ${join[role]} ${join.address}`,
    at: name,
  }));
}

/** @param id the ID of a task */
export function taskActions(id: string): readonly Action[] {
  const { actions } = texts.value;
  for (const { name: at, swarm, tasks, truth } of machines.value) {
    const task = tasks.find((each) => each.id === id);
    if (task === undefined) continue;
    // A container's name ends with the ID of its task. The filter `name=web.1` would also match `web.15`.
    return [
      ...(task.state === 'running' && truth === 'on'
        ? [{ what: actions.kill, line: `docker kill $(docker ps -q -f name=${id})`, at, breaks: true }]
        : []),
      inSwarm(swarms.value[swarm ?? -1], {
        what: actions.logs,
        line: `docker service logs ${servicesById.value.get(task.service)?.name ?? task.service}`,
      }),
    ];
  }
  return [];
}

export function availabilityAction({ name, availability }: MachineViewModel): Action {
  const { actions } = texts.value;
  return availability === 'active'
    ? { what: actions.drain, line: `docker node update --availability drain ${name}` }
    : { what: actions.activate(name), line: `docker node update --availability active ${name}` };
}

/** @param id the ID of a service */
export function serviceActions(id: string): readonly (Action | Choice)[] {
  const { actions } = texts.value;
  const service = servicesById.value.get(id);
  if (service === undefined) return [];
  const { name, mode, wanted, image, update } = service;
  const more = wanted < 5 ? wanted + 2 : wanted + 5;
  const commands = [
    ...(mode === 'replicated'
      ? [
          { what: actions.scale(name, more), line: `docker service scale ${name}=${more}` },
          ...(wanted > 1
            ? [{ what: actions.scale(name, wanted - 1), line: `docker service scale ${name}=${wanted - 1}` }]
            : []),
        ]
      : []),
    { what: actions.update, line: `docker service update --image ${nextImage(image)} ${name}` },
    // Offer no rollback after a rollback: an automatic one leaves no previous spec, and a manual one would be undone.
    ...(update === undefined || update.startsWith('rollback')
      ? []
      : [{ what: actions.rollback(name), line: `docker service rollback ${name}` }]),
    ...failingUpdates(service),
    ...loadActions(service),
    { what: actions.tasks, line: `docker service ps ${name}` },
    { what: actions.logs, line: `docker service logs ${name}` },
    { what: actions.remove(name), line: `docker service rm ${name}`, breaks: true },
  ];
  const view: Choice = {
    what: actions.showUpdate,
    choose: () => {
      updateChoice.value = { serviceId: service.id };
    },
  };
  const hasView = updates.value.some(({ serviceId }) => serviceId === service.id);
  return [
    whyChoice(name),
    ...(hasView ? [view] : []),
    ...networkChoices(service),
    ...commands.map((action) => inSwarm(swarmOfService(service), action)),
    addChoice(),
  ];
}

/**
 * Updates with the failure action `rollback`, to an image that crashes within the default monitor period or
 * long after it.
 */
export function failingUpdates({ name, image, mode }: ServiceViewModel): readonly Action[] {
  if (mode.endsWith('job')) return [];
  const { actions } = texts.value;
  const next = nextImage(image);
  const line = (after: string) =>
    `lab image ${next} --exit 1 --after ${after} && docker service update --update-failure-action rollback --image ${next} ${name}`;
  return [
    { what: actions.automaticRollback, line: line('2s') },
    { what: actions.lateCrash, line: line('1m') },
  ];
}

/** Sends requests from outside. It prefers a node without a task of the service, to show that any node accepts them. */
export function loadActions(service: ServiceViewModel): readonly Action[] {
  const {
    id,
    name,
    ports: [port],
  } = service;
  const able = machines.value.filter(
    ({ truth, swarm }) => truth === 'on' && swarms.value[swarm ?? -1] === swarmOfService(service),
  );
  const machine = able.find(({ tasks }) => !tasks.some((task) => task.service === id)) ?? able.at(-1);
  if (port === undefined || machine === undefined) return [];
  const line = `lab load ${machine.name}:${port} --rate 5 --for 1m`;
  return [{ what: texts.value.actions.load(name), line }];
}
