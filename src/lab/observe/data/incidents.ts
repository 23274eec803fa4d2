// Derives the data incidents to report to the user, such as lost data or two writers, from a `DataObserver`.

import { distinctBy, groupsOf } from '../../base/groups.ts';
import { compareStrings } from '../../base/wording.ts';
import { type DataFate, isGone } from './disks.ts';
import type { DataLoss } from './homes.ts';
import { isUnderHostname } from './mounts.ts';
import type { DataAccess, DataObserver, Writers } from './observer.ts';
import { haveOwnDirectories, lastWriter } from './servers.ts';

/** `access` is one of the accesses involved. `at` is when the incident began, or for `gone` the data's first use. */
export type DataIncident = { readonly access: DataAccess; readonly at: number } & (
  | { readonly kind: 'loss'; readonly loss: DataLoss; readonly fate: DataFate }
  /** After a loss, `access` has the data of its slot again. */
  | { readonly kind: 'back' }
  /** The data is gone, and no task has started without it yet. */
  | { readonly kind: 'gone'; readonly fate: DataFate }
  | { readonly kind: 'writers'; readonly writers: Writers; readonly isOver: boolean }
  /** The replicas of a service have volumes of one name on several machines. */
  | { readonly kind: 'separate copies'; readonly machines: readonly string[]; readonly beganEmpty: boolean }
);

/** Lists incidents, most serious first. An incident that repeats, as in a crash loop, is listed only the last time. */
export function incidentsOf(observer: DataObserver): readonly DataIncident[] {
  const { homes, losses, overlaps } = observer.history;
  const lost = losses
    .filter(({ finds }) => finds !== 'newer data')
    .map((loss): DataIncident => {
      const { home, at } = loss;
      return { kind: 'loss', access: home, at, loss, fate: observer.fateOf(home) };
    });
  const back = distinctBy(losses.toReversed(), ({ home }) => [home.slot, home.path]).flatMap(
    (loss): DataIncident | [] => {
      const access = observer.homes.returnAfter(loss);
      return access === undefined ? [] : { kind: 'back', access, at: access.at };
    },
  );
  const missed = new Set(losses.map(({ home }) => home));
  const gone = homes.flatMap((home): DataIncident | [] => {
    const fate = observer.fateOf(home);
    return isGone(fate) && observer.isNeeded(home) && !missed.has(home)
      ? { kind: 'gone', access: home, at: home.at, fate }
      : [];
  });
  const current = observer.writers;
  const shared = [...overlaps, ...current].filter(areConflicting).map((writers): DataIncident => {
    const access = lastWriter(writers);
    return { kind: 'writers', access, at: access.at, writers, isOver: !current.includes(writers) };
  });
  const ofReplicas = homes.filter(
    (home) =>
      Number.isFinite(home.replicas) &&
      !home.isShared &&
      home.source !== '' &&
      !home.hasPeers &&
      observer.isNeeded(home),
  );
  const separate = groupsOf(ofReplicas, ({ service, source }) => [service, source]).flatMap(
    (all): DataIncident | [] => {
      const firsts = distinctBy(all, ({ machine }) => machine);
      const access = firsts.at(-1) ?? all[0];
      const machines = firsts.map(({ machine }) => machine).sort(compareStrings);
      const beganEmpty = firsts.filter(({ files }) => files.length === 0).length >= firsts.length - 1;
      return machines.length > 1
        ? { kind: 'separate copies', access, at: access.at, machines, beganEmpty }
        : [];
    },
  );
  const all = [lost, back.toReversed(), gone, shared, separate].flatMap((some) => some.toReversed());
  return distinctIncidents(all.filter(({ access }) => isWorthKeeping(access)));
}

/** Removes repeated incidents, keeping the first. A start without data on another machine is not a repeat. */
export function distinctIncidents(incidents: readonly DataIncident[]): readonly DataIncident[] {
  return distinctBy(incidents, (each) => [
    each.kind,
    each.access.service,
    each.access.path,
    each.kind === 'writers' ? each.access.copy : each.access.slot,
    each.kind === 'loss' && each.loss.machine,
  ]);
}

/** The access with which the slot of `home` has its data again, according to these incidents. */
export function returnOf(
  { slot, path }: DataAccess,
  incidents: readonly DataIncident[],
): DataAccess | undefined {
  return incidents.find(({ kind, access }) => kind === 'back' && access.slot === slot && access.path === path)
    ?.access;
}

/** What has become of the data that a task has had. */
export interface Whereabouts {
  /** `under old hostname`: the data is kept, but the next container looks for it under its own hostname. */
  readonly fate: DataFate | 'under old hostname';
  /** The volume or host folder, or else the path in the container. */
  readonly place: string;
  readonly machine: string;
}

export function whereaboutsOf(access: DataAccess, fate: DataFate): Whereabouts {
  const { source, path, machine } = access;
  return { fate: isUnderHostname(access) ? 'under old hostname' : fate, place: source || path, machine };
}

/** Whether data is essential or in a named writable volume, which shows that the user wants its files kept. */
export function isWorthKeeping({ isEssential, source, mount }: DataAccess): boolean {
  return isEssential || (source !== '' && mount?.readOnly === false);
}

/** Whether writers conflict. Different programs or replicas on a file server may share files, but databases cannot. */
function areConflicting(writers: Writers): boolean {
  if (haveOwnDirectories(writers)) return false;
  const [slots, services] = [new Set<string>(), new Set<string>()];
  let databases = 0;
  for (const { isShared, slot, service, needsOwnFiles } of writers) {
    if (needsOwnFiles) databases += 1;
    if (databases > 1 || (isShared ? slots.has(slot) : services.has(service))) return true;
    slots.add(slot);
    services.add(service);
  }
  return false;
}
