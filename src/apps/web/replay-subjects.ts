// Chooses the subjects (what the diagram focuses on) while the page replays a trial, which is one failure test of
// `swarmlab check`. It also finds out where the data of the trial's service is at the moment that is shown.

import type { DiagramSubject } from '../../lab/observe/view-model/subject.ts';
import type { MachineViewModel, ServiceViewModel } from '../../lab/observe/view-model/view-model.ts';
import type { DataLoss, TrialFocus } from './trial-focus.ts';

export interface ReplayMoment {
  readonly now: number;
  readonly services: readonly ServiceViewModel[];
  readonly machines: readonly MachineViewModel[];
  /** Whether the tasks that have ended are known, as they are in a small swarm. */
  readonly hasHistory: boolean;
}

/** Services that lack tasks come first, because the diagram's caption describes the first subject. */
export function replaySubjects(
  { service, route = [], about, loss }: TrialFocus,
  moment: ReplayMoment,
): readonly DiagramSubject[] {
  if (service === '') return [{ kind: 'quorum', name: '' }];
  if (loss !== undefined) return dataSubjects(service, loss, moment);
  const lacksTasks = (name: string): number => Number(isShort(name, moment));
  const names = [service, ...route].sort((a, b) => lacksTasks(b) - lacksTasks(a));
  const services = names.map((name): DiagramSubject => ({ kind: 'service', name }));
  return about === 'update' ? [...services, { kind: 'update', name: service }] : services;
}

export function isShort(service: string, { services }: ReplayMoment): boolean {
  return services.some(({ name, running, wanted }) => name === service && running < wanted);
}

/** The subjects for a loss of data. Without a volume, the data is in a container, so ended tasks are drawn too. */
function dataSubjects(
  service: string,
  { sources }: DataLoss,
  { machines, hasHistory }: ReplayMoment,
): readonly DiagramSubject[] {
  if (sources.length === 0 && hasHistory) return [{ kind: 'task', name: service }];
  const existing = sources.filter((source) =>
    machines.some(({ volumes }) => volumes?.some(({ name }) => name === source)),
  );
  return [
    ...existing.map((name): DiagramSubject => ({ kind: 'volume', name })),
    { kind: 'service', name: service },
  ];
}

export interface DataState {
  readonly is: 'in container' | 'kept' | 'out of reach' | 'left behind' | 'in old volume' | 'gone';
  /** The machines that have the data. */
  readonly holders: readonly string[];
  /** The machines on which an empty volume is in use. */
  readonly empty: readonly string[];
}

/** Where the service's data is at this moment. Undefined before the data is written to its volume. */
export function dataStateOf(
  { sources, at }: DataLoss,
  { now, machines }: ReplayMoment,
): DataState | undefined {
  const copies = machines.flatMap(({ name: machine, volumes = [] }) =>
    volumes.filter(({ name }) => sources.includes(name)).map((volume) => ({ ...volume, machine })),
  );
  const machinesOf = (some: typeof copies) => [...new Set(some.map(({ machine }) => machine))];
  const full = copies.filter(({ hasData }) => hasData);
  const holders = machinesOf(full);
  const empty = machinesOf(copies.filter(({ hasData, inUse }) => inUse && !hasData));
  const state = (is: DataState['is']): DataState => ({ is, holders, empty });
  if (full.length === 0) {
    if (now >= at) return state('gone');
    return sources.length === 0 ? state('in container') : undefined;
  }
  if (empty.length === 0) return state(full.some(({ inUse }) => inUse) ? 'kept' : 'out of reach');
  return state(empty.every((machine) => holders.includes(machine)) ? 'in old volume' : 'left behind');
}
