// The built-in commands of model-based tests. Each command prints as the `lab` call that it makes, so that
// the commands of a counterexample can be pasted into a scenario.

import type { Command } from 'fast-check';
import * as fc from 'fast-check';
import type { Lab } from '../../../lab/api/lab.ts';
import { Rejection } from '../../../lab/base/failure.ts';
import { literalOf } from '../../../lab/base/literal.ts';
import type { NodeModel, ServiceModel, SwarmModel } from './model.ts';
import { entryOf } from './model.ts';

export type SwarmCommand = Command<SwarmModel, Lab>;

function call(method: string, ...args: readonly unknown[]): string {
  return `lab.${method}(${args.map(literalOf).join(', ')})`;
}

function step(code: string, check: SwarmCommand['check'], run: SwarmCommand['run']): SwarmCommand {
  return { check, run: (model, lab) => unlessRaced(() => run(model, lab)), toString: () => code };
}

/**
 * Makes fast-check skip the run if Docker rejects an update because the swarm has written the object since
 * the client read it.
 */
function unlessRaced(run: () => void): void {
  try {
    run();
  } catch (error) {
    const isRace = error instanceof Rejection && error.message.includes('update out of sequence');
    throw isRace ? new fc.PreconditionFailure() : error;
  }
}

function changeService(
  { services }: SwarmModel,
  name: string,
  change: Partial<ServiceModel> | undefined,
): void {
  const service = entryOf(services, name);
  Object.assign(service, change, { previous: { replicas: service.replicas, image: service.image } });
}

export function scale(name: string, replicas: number): SwarmCommand {
  return step(
    call('atLeader().service.scale', name, replicas),
    ({ services }) => entryOf(services, name).replicas !== undefined,
    (model, lab) => {
      lab.atLeader().service.scale(name, replicas);
      changeService(model, name, { replicas });
    },
  );
}

/** Updates a service. Without an `image`, it replaces the tasks with `--force`. */
export function update(name: string, image: string | undefined): SwarmCommand {
  const options = image === undefined ? { force: true } : { image };
  return step(
    call('atLeader().service.update', name, options),
    ({ services }) => entryOf(services, name).image !== image,
    (model, lab) => {
      lab.atLeader().service.update(name, options);
      changeService(model, name, image === undefined ? {} : { image });
    },
  );
}

export function rollback(name: string): SwarmCommand {
  return step(
    call('atLeader().service.rollback', name),
    ({ services }) => entryOf(services, name).previous !== undefined,
    (model, lab) => {
      lab.atLeader().service.rollback(name);
      changeService(model, name, entryOf(model.services, name).previous);
    },
  );
}

export function setAvailability(name: string, availability: 'drain' | 'active'): SwarmCommand {
  return step(
    call('atLeader().node.update', name, { availability }),
    (model) =>
      entryOf(model.nodes, name).availability !== availability &&
      (availability === 'active' || canRunTasksWithout(model, name)),
    ({ nodes }, lab) => {
      lab.atLeader().node.update(name, { availability });
      entryOf(nodes, name).availability = availability;
    },
  );
}

/** Sets a node label, or removes it if `value` is undefined. */
export function label(name: string, key: string, value: string | undefined): SwarmCommand {
  const options = value === undefined ? { removeLabels: [key] } : { addLabels: { [key]: value } };
  return step(
    call('atLeader().node.update', name, options),
    ({ nodes }) => entryOf(nodes, name).labels.get(key) !== value,
    ({ nodes }, lab) => {
      lab.atLeader().node.update(name, options);
      const { labels } = entryOf(nodes, name);
      if (value === undefined) labels.delete(key);
      else labels.set(key, value);
    },
  );
}

/** Long enough for a machine to reboot, for managers to reconnect, and for agents to learn who the managers are. */
const settlingTime = '2m';

/** Runs only while no machine has a fault: an unreachable machine could lose every manager that it knows. */
export function changeRole(name: string, verb: 'promote' | 'demote'): SwarmCommand {
  const role = verb === 'promote' ? 'manager' : 'worker';
  return step(
    `${call(`atLeader().node.${verb}`, name)},${call('wait', settlingTime)}`,
    (model) =>
      entryOf(model.nodes, name).role !== role &&
      !hasFaults(model) &&
      healthyNodesBut(model, name).some(isManager),
    ({ nodes }, lab) => {
      lab.atLeader().node[verb](name);
      lab.wait(settlingTime);
      entryOf(nodes, name).role = role;
    },
  );
}

/** Runs only if a majority of the managers, and one active node for tasks, remain without a fault. */
export function fault(
  name: string,
  method: 'crash' | 'pause' | 'isolate' | 'reboot' | 'daemonRestart',
): SwarmCommand {
  return step(
    call(method, name),
    (model) =>
      !entryOf(model.nodes, name).hasFault &&
      canRunTasksWithout(model, name) &&
      healthyNodesBut(model, name).filter(isManager).length >
        [...model.nodes.values()].filter(isManager).length / 2,
    ({ nodes }, lab) => {
      lab[method](name);
      entryOf(nodes, name).hasFault = true;
    },
  );
}

export function repair(): SwarmCommand {
  return step(`${call('repair')},${call('wait', settlingTime)}`, hasFaults, ({ nodes }, lab) => {
    lab.repair();
    lab.wait(settlingTime);
    for (const node of nodes.values()) node.hasFault = false;
  });
}

export function wait(seconds: number): SwarmCommand {
  return step(
    call('wait', `${seconds}s`),
    () => true,
    (_, lab) => lab.wait(`${seconds}s`),
  );
}

function hasFaults({ nodes }: SwarmModel): boolean {
  return [...nodes.values()].some(({ hasFault }) => hasFault);
}

function isManager({ role }: NodeModel): boolean {
  return role === 'manager';
}

function healthyNodesBut({ nodes }: SwarmModel, name: string): readonly NodeModel[] {
  return [...nodes].flatMap(([other, node]) => (other === name || node.hasFault ? [] : node));
}

function canRunTasksWithout(model: SwarmModel, name: string): boolean {
  return healthyNodesBut(model, name).some(({ availability }) => availability === 'active');
}
