// Describes the machines that faults hit by their roles and tasks, so that an exported script can find equivalent
// machines in a real swarm. The descriptions are declarations, calls of functions in runner/*.sh.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import type { ScheduledFault } from '../../lab/session/faults/schedule.ts';
import { type Machine, selectMachines } from '../../lab/setup/layout.ts';
import { lasts, type TargetedFault } from '../../simulation/faults/inject.ts';
import { usualName } from '../../simulation/faults/kinds.ts';
import type { Placement } from './prediction.ts';
import type { UpdateProgress } from './updates.ts';
import { declaration, secondsWord } from './words.ts';

/** What the verdicts depend on. */
export interface Focus {
  /** The services, the most important first. */
  readonly services: readonly string[];
  /** Whether the quorum matters more than any service. */
  readonly isAboutManagers: boolean;
}

/** The `target` and `fault` declarations of a schedule. */
export function faultLines(
  faults: readonly ScheduledFault[],
  placementAt: (start: number) => Placement,
  focus: Focus,
): readonly string[] {
  const described = new Set<string>();
  return faults
    .toSorted((one, other) => one.start - other.start)
    .flatMap((fault, i, sorted) => {
      const { kind, start, duration } = fault;
      const placement = placementAt(start);
      const { targets, service } = kind === 'kill' ? killed(fault, placement) : fault;
      const hit =
        kind === 'registry'
          ? []
          : [...new Set(targets.flatMap((target) => selectMachines(placement, target)))];
      const fresh = hit.filter(({ name }) => targets.includes(name) && !described.has(name));
      for (const { name } of fresh) described.add(name);
      const about =
        service === undefined
          ? focus
          : { services: [...new Set([service, ...focus.services])], isAboutManagers: false };
      const what = service === undefined ? usualName(kind) : `${kind}=${service}`;
      const length = duration === undefined ? (lasts(kind) ? 'lasting' : 'once') : secondsWord(duration);
      const facts = kind === 'registry' ? [] : factsOf(hit, placement, about);
      return [
        ...fresh.map((machine) =>
          declaration('target', machine.name, ...traitsOf(machine, placement, about)),
        ),
        ...(start === sorted[i - 1]?.start ? [] : duringUpdateLines(start, placement, about)),
        declaration('fault', what, targets.join(), secondsWord(start), length, ...facts),
      ];
    });
}

/** The update of the most important service that has one, or else any update in progress. */
function updateOf({ updates }: Placement, { services }: Focus): UpdateProgress | undefined {
  return services.flatMap((name) => updates.filter(({ service }) => service === name))[0] ?? updates[0];
}

function duringUpdateLines(start: number, placement: Placement, focus: Focus): readonly string[] {
  const update = updateOf(placement, focus);
  return update === undefined
    ? []
    : [
        declaration(
          'during_update',
          update.service,
          String(update.round),
          String(update.step),
          secondsWord(start - update.since),
        ),
      ];
}

/** How many tasks the update is starting and stopping on some machines. */
function changesOn(
  machines: readonly Machine[],
  update: UpdateProgress | undefined,
): readonly (readonly [change: string, service: string, count: number])[] {
  if (update === undefined) return [];
  return (['starting', 'stopping'] as const).map((change) => [
    change,
    update.service,
    update[change].filter((host) => machines.some(({ name }) => name === host)).length,
  ]);
}

/**
 * Returns a key that is equal for two runs whose faults hit as many managers, leaders and containers. It ignores
 * updates, because a real fault can miss the step of an update at which it is aimed.
 */
export function hitsOf(
  faults: readonly ScheduledFault[],
  placementAt: (start: number) => Placement,
  focus: Focus,
): string {
  return faultLines(faults, (start) => ({ ...placementAt(start), updates: [] }), focus)
    .filter((line) => line.startsWith('fault '))
    .join('\n');
}

/** Finds the machine and the service of a `kill` fault, which may name only a machine, or only a service or task. */
function killed(
  { targets, service: given = '' }: TargetedFault,
  { services }: Placement,
): Pick<TargetedFault, 'targets' | 'service'> {
  if (targets.length === 0 && services.has(given))
    return { targets: [given], service: services.get(given)?.[0] ?? '' };
  const [service = ''] = given.split('.');
  const hosts = [...services].flatMap(([machine, running]) => (running.includes(service) ? machine : []));
  return { targets: targets.length > 0 ? targets : hosts.slice(0, 1), service };
}

function countOn(machine: Machine, service: string, { services }: Placement): number {
  return services.get(machine.name)?.filter((name) => name === service).length ?? 0;
}

/** Describes a machine in phrases such as `is a manager` and `runs web`, the most important first. */
function traitsOf(machine: Machine, placement: Placement, focus: Focus): readonly string[] {
  const { services, isAboutManagers } = focus;
  const counts = services.map((service) => [service, countOn(machine, service, placement)] as const);
  const office = [
    `is a ${machine.role}`,
    ...(machine.role === 'manager' ? [machine.name === placement.leader ? 'leads' : 'does not lead'] : []),
  ];
  const runs = [
    ...changesOn([machine], updateOf(placement, focus)).map(
      ([change, service, count]) => `is ${change} ${count} of ${service}`,
    ),
    ...counts.flatMap(([service, count]) => (count > 0 ? `runs ${service}` : [])),
  ];
  return [
    ...(isAboutManagers ? [...office, ...runs] : [...runs, ...office]),
    ...counts.map(([service, count]) => `runs ${count} of ${service}`),
    ...labelWords(machine).map((label) => `has ${label}`),
  ];
}

function factsOf(hit: readonly Machine[], placement: Placement, focus: Focus): readonly string[] {
  const sum = (count: (machine: Machine) => number) => hit.reduce((all, machine) => all + count(machine), 0);
  return [
    `:managers=${sum(({ role }) => Number(role === 'manager'))}`,
    `:leader=${sum(({ name }) => Number(name === placement.leader))}`,
    ...changesOn(hit, updateOf(placement, focus)).map(
      ([change, service, count]) => `${change}:${service}=${count}`,
    ),
    ...focus.services.map(
      (service) => `${service}=${sum((machine) => countOn(machine, service, placement))}`,
    ),
  ];
}

/** @throws ScenarioFailure for a label that is not one word */
export function labelWords({ labels }: Pick<Machine, 'labels'>): readonly string[] {
  return labels.map(([key, value]) => {
    const label = `${key}=${value}`;
    if (!/\s/.test(label)) return label;
    throw new ScenarioFailure(
      `the label ${JSON.stringify(label)} has a space, which the script cannot match: rename it`,
    );
  });
}
