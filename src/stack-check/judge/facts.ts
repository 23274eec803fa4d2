// Notes on deliberate choices, such as a single replica, and what they cost. They are not findings.

import { listOf } from '../../explain/explanation.ts';
import type { Fact, TrialGroup } from '../result.ts';
import type { StackService } from '../services.ts';
import { observationOf, type ServiceResults } from './trial-result.ts';

export function factsOf(
  subjects: readonly ServiceResults[],
  withFindings: ReadonlySet<string>,
): readonly Fact[] {
  const bound = pinned(subjects);
  const isFree = ({ name }: StackService): boolean =>
    !withFindings.has(name) && !bound.some(({ services }) => services.includes(name));
  return [
    singleReplica(subjects.filter(({ service }) => isFree(service))),
    ...bound,
    fewerReplicas(subjects, withFindings),
  ].filter((fact) => fact !== undefined);
}

/** The longest outage of any of these services in a trial group, in seconds. */
function longestOutage(subjects: readonly ServiceResults[], group: TrialGroup): number {
  const silences = subjects.flatMap((subject) =>
    subject.results
      .filter(({ trial }) => trial.group === group)
      .map((result) => observationOf(result, subject.service).requests?.silence ?? 0),
  );
  return Math.round(Math.max(0, ...silences));
}

function singleReplica(subjects: readonly ServiceResults[]): Fact | undefined {
  const single = subjects.filter(({ service }) => service.replicas === 1 && service.port !== undefined);
  if (single.length === 0) return undefined;
  const services = single.map(({ service }) => service.name);
  const [update, drain, loss] = [
    longestOutage(single, 'new image'),
    longestOutage(single, 'machine drained'),
    longestOutage(single, 'machine lost'),
  ];
  return {
    name: 'one-copy',
    services,
    text: `${listOf(services)} ${services.length === 1 ? 'has' : 'have'} one copy: silent for up to ${update} s at an update, ${drain} s when its machine is drained, ${loss} s when that is lost`,
  };
}

/** Services that are pinned to the machine that has their data. */
function pinned(subjects: readonly ServiceResults[]): readonly Fact[] {
  return subjects.flatMap(({ service, results }) => {
    const [place] = service.hosts;
    const isBound = service.data.length > 0 || service.directories.length > 0;
    const waits = results.find(
      (result) =>
        result.trial.group === 'machine lost' &&
        result.trial.touched[0] === place &&
        isPinned(service, observationOf(result, service).shortfall?.waiting.why ?? ''),
    );
    if (!isBound || waits === undefined || service.replicas !== 1) return [];
    return [
      {
        name: 'pinned' as const,
        services: [service.name],
        text: `${service.name} runs on ${place} only, where its data is: while that is off, there is no ${service.name}`,
      },
    ];
  });
}

function isPinned({ spec }: StackService, why: string): boolean {
  return spec.task.placement.constraints.length > 0 && /scheduling constraints/.test(why);
}

function fewerReplicas(
  subjects: readonly ServiceResults[],
  withFindings: ReadonlySet<string>,
): Fact | undefined {
  const services = subjects.flatMap(({ service, results }) => {
    const isShort = results.some(
      (result) =>
        result.trial.group === 'machine lost' &&
        (observationOf(result, service).shortfall?.waiting.replicas ?? 0) > 0,
    );
    return isShort && service.replicas > 1 && !withFindings.has(service.name) ? [service.name] : [];
  });
  if (services.length === 0) return undefined;
  return {
    name: 'waits-for-room',
    services,
    text: `${listOf(services)} ${services.length === 1 ? 'has' : 'have'} a copy less while a machine is off: there is no room for it on the others`,
  };
}
