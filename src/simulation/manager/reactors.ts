// The registry of leader components: one table that gives their types, and the order in which they start and
// receive changes (R-R24).

import { allocatorReactor } from './allocator/allocator.ts';
import { controlReactor } from './control/control.ts';
import { dispatcherReactor } from './dispatcher/dispatcher.ts';
import { rolesReactor } from './membership/roles.ts';
import { enforcerReactor } from './orchestrator/enforcer.ts';
import { globalReactor } from './orchestrator/global.ts';
import { jobsReactor } from './orchestrator/jobs.ts';
import { reaperReactor } from './orchestrator/reaper.ts';
import { replicatedReactor } from './orchestrator/replicated.ts';
import type { Reactor } from './reactor.ts';
import { schedulerReactor } from './scheduler/scheduler.ts';
import { volumeEnforcerReactor } from './volumes/enforcer.ts';
import { volumesReactor } from './volumes/volumes.ts';

/** A reactor with functions that tag its jobs and timers with its name. */
function register<Name extends string, State, Timer, Job>(name: Name, reactor: Reactor<State, Timer, Job>) {
  return {
    // Listed one by one, so that all entries have the same hidden class and V8 finds their functions quickly.
    start: reactor.start,
    change: reactor.change,
    commit: reactor.commit,
    timer: reactor.timer,
    write: reactor.write,
    written: reactor.written,
    refused: reactor.refused,
    queued: (job: Job) => ({ reactor: name, job }),
    timed: ({ life, term }: TimerOwner, timer: Timer) =>
      ({ kind: 'manager.reactor', life, term, reactor: name, timer }) as const,
  };
}

const table = {
  control: register('control', controlReactor),
  dispatcher: register('dispatcher', dispatcherReactor),
  allocator: register('allocator', allocatorReactor),
  scheduler: register('scheduler', schedulerReactor),
  enforcer: register('enforcer', enforcerReactor),
  volumeEnforcer: register('volumeEnforcer', volumeEnforcerReactor),
  reaper: register('reaper', reaperReactor),
  replicated: register('replicated', replicatedReactor),
  global: register('global', globalReactor),
  jobs: register('jobs', jobsReactor),
  roles: register('roles', rolesReactor),
  volumes: register('volumes', volumesReactor),
};

type Table = typeof table;
export type ReactorName = keyof Table;
export type States = { [Name in ReactorName]: ReturnType<Table[Name]['start']> };
type Timers = { [Name in ReactorName]: Parameters<Table[Name]['timed']>[1] };
type Jobs = { [Name in ReactorName]: Parameters<Table[Name]['queued']>[0] };
export type TimerOf<Name extends ReactorName> = Timers[Name];
export type JobOf<Name extends ReactorName> = Jobs[Name];

/** A job in the writer's queue, with the reactor it belongs to. */
export type ReactorJob<Of extends ReactorName = ReactorName> = {
  [Name in Of]: { readonly reactor: Name; readonly job: Jobs[Name] };
}[Of];

/** The leadership that a timer was set in: its manager and its term. */
interface TimerOwner {
  readonly life: number;
  readonly term: number;
}

/** A reactor's timer as an event of the world. It only counts in the leadership that it was set in. */
export type ReactorTimer<Of extends ReactorName = ReactorName> = {
  [Name in Of]: TimerOwner & {
    readonly kind: 'manager.reactor';
    readonly reactor: Name;
    readonly timer: Timers[Name];
  };
}[Of];

/** The table, typed for code that is generic over the reactor's name. */
export const reactors: {
  readonly [Name in ReactorName]: Omit<Reactor<States[Name], Timers[Name], Jobs[Name]>, 'refused'> & {
    readonly refused: Reactor<States[Name], Timers[Name], Jobs[Name]>['refused'];
    readonly queued: (job: Jobs[Name]) => ReactorJob;
    readonly timed: (owner: TimerOwner, timer: Timers[Name]) => ReactorTimer;
  };
} = table;

export const reactorOrder: readonly ReactorName[] = [
  'control',
  'dispatcher',
  'allocator',
  'scheduler',
  'enforcer',
  'volumeEnforcer',
  'reaper',
  'replicated',
  'jobs',
  'global',
  'roles',
  'volumes',
];
