// The headline: the first of these facts that is true. The order is fixed, with the most serious first.

import {
  hasQuorum,
  type MachineViewModel,
  type ServiceViewModel,
  swarmsOf,
  totalTasks,
  type ViewModel,
} from '../../../observe/view-model.ts';
import type { Marks } from '../../protocol.ts';

/** Why tasks do not run. */
export type Shortage =
  /** The scheduler finds no node for them. */
  | { readonly why: 'pending'; readonly tasks: number }
  /** They are assigned to machines that are off, frozen or cut off. */
  | { readonly why: 'lost'; readonly machines: readonly string[] }
  | { readonly why: 'restarting' | 'not restarted' | 'starting' };

interface Count {
  readonly running: number;
  readonly wanted: number;
}

export type Headline =
  | { readonly what: 'no swarm'; readonly machines: number }
  /** Machines are still in a swarm, but all its managers have left or are locked. */
  | { readonly what: 'no manager' }
  | { readonly what: 'swarms'; readonly count: number; readonly withoutQuorum: number }
  | ({ readonly what: 'no quorum'; readonly reachable: number; readonly needed: number } & Count)
  | { readonly what: 'asks'; readonly machine: string; readonly silent: number | undefined }
  | { readonly what: 'no leader'; readonly silent: number | undefined }
  | ({ readonly what: 'paused'; readonly service: string; readonly isRollback: boolean } & Count)
  /** Services without any running container. The shortage is that of the first. */
  | ({ readonly what: 'down'; readonly services: readonly string[]; readonly shortage: Shortage } & Count)
  | { readonly what: 'twice'; readonly tasks: readonly string[]; readonly machine: string }
  | ({
      readonly what: 'updating';
      readonly service: string;
      readonly isRollback: boolean;
      readonly updated: number;
    } & Count)
  | ({ readonly what: 'missing'; readonly shortage: Shortage } & Count)
  | {
      readonly what: 'well';
      readonly tasks: number;
      readonly managers: number;
      /** Machines of the swarm that are up. */
      readonly machines: number;
      /** Machines of the swarm that are off, frozen or cut off. */
      readonly lost: readonly string[];
    }
  | { readonly what: 'outside'; readonly members: number; readonly outside: number }
  | { readonly what: 'empty'; readonly managers: number; readonly machines: number };

export function headlineOf(
  picture: Omit<ViewModel, 'machines'>,
  machines: readonly MachineViewModel[],
  marks: Pick<Marks, 'terms'>,
  now: number,
): Headline {
  const swarms = swarmsOf(picture);
  if (swarms.length === 0) {
    return machines.some(({ role }) => role !== 'none')
      ? { what: 'no manager' }
      : { what: 'no swarm', machines: machines.length };
  }
  if (swarms.length > 1) {
    return {
      what: 'swarms',
      count: swarms.length,
      withoutQuorum: swarms.filter((each) => !hasQuorum(each)).length,
    };
  }
  const count = totalTasks(picture);
  if (!hasQuorum(picture)) return { what: 'no quorum', ...picture.quorum, ...count };
  if (picture.leader === undefined) {
    const silent = timeWithoutLeader(marks, now);
    const cut = new Set(machines.filter(({ truth }) => truth === 'cut').map(({ name }) => name));
    const candidate = picture.managers.find(({ name, state }) => state === 'asks' && !cut.has(name));
    return candidate === undefined
      ? { what: 'no leader', silent }
      : { what: 'asks', machine: candidate.name, silent };
  }
  const members = machines.filter(({ swarm }) => swarm !== undefined);
  const trouble = serviceHeadline(picture, members, count);
  if (trouble !== undefined) return trouble;
  const lost = members.filter(({ truth }) => truth !== 'on').map(({ name }) => name);
  const up = { managers: picture.quorum.reachable, machines: members.length - lost.length };
  if (count.wanted > 0) return { what: 'well', tasks: count.wanted, ...up, lost };
  const outside = machines.filter(({ role }) => role === 'none').length;
  return outside > 0 ? { what: 'outside', members: members.length, outside } : { what: 'empty', ...up };
}

function serviceHeadline(
  picture: Omit<ViewModel, 'machines'>,
  machines: readonly MachineViewModel[],
  count: Count,
): Headline | undefined {
  const services = picture.services.filter(({ completed }) => completed === undefined);
  const about = ({ name, update, running, wanted }: ServiceViewModel) => ({
    service: name,
    isRollback: update?.startsWith('rollback') === true,
    running,
    wanted,
  });
  const paused = services.find(({ update }) => update === 'paused' || update === 'rollback_paused');
  if (paused !== undefined) return { what: 'paused', ...about(paused) };
  const short = services.filter(({ running, wanted }) => running < wanted);
  const down = short
    .filter(
      ({ id, running }) =>
        running === 0 &&
        !machines.some(({ tasks }) => tasks.some((task) => task.service === id && isRunning(task))),
    )
    .map((service) => ({ name: service.name, shortage: shortageOf([service], machines) }))
    .filter(({ shortage }) => shortage.why !== 'starting');
  if (down[0] !== undefined)
    return { what: 'down', services: down.map(({ name }) => name), shortage: down[0].shortage, ...count };
  const duplicates = duplicatesOf(machines);
  if (duplicates !== undefined) return { what: 'twice', ...duplicates };
  const shortage = short.length === 0 ? undefined : shortageOf(short, machines);
  const updating = services.find(({ updated }) => updated !== undefined);
  if (updating !== undefined && (shortage === undefined || shortage.why === 'starting')) {
    return { what: 'updating', ...about(updating), updated: updating.updated ?? 0 };
  }
  return shortage && { what: 'missing', shortage, ...count };
}

function isRunning({ state }: MachineViewModel['tasks'][number]): boolean {
  return state === 'running' || state === 'stopping';
}

function shortageOf(services: readonly ServiceViewModel[], machines: readonly MachineViewModel[]): Shortage {
  const tasks = services.reduce((sum, { pending }) => sum + (pending?.count ?? 0), 0);
  if (tasks > 0) return { why: 'pending', tasks };
  const ids = new Set(services.map(({ id }) => id));
  const lost = machines.filter(
    (machine) =>
      machine.truth !== 'on' &&
      machine.tasks.some((task) => ids.has(task.service) && task.wanted === 'run' && !isRunning(task)),
  );
  if (lost.length > 0) return { why: 'lost', machines: lost.map(({ name }) => name) };
  if (services.some(({ ended }) => ended === 'for good')) return { why: 'not restarted' };
  return { why: services.some(({ ended }) => ended === 'restarting') ? 'restarting' : 'starting' };
}

function timeWithoutLeader({ terms }: Pick<Marks, 'terms'>, now: number): number | undefined {
  const last = terms.findLast(({ from }) => from <= now);
  return last?.to === undefined || last.to > now ? undefined : now - last.to;
}

/** Tasks that still run on a machine that cannot be told to stop them, while their replacements run elsewhere. */
function duplicatesOf(
  machines: readonly MachineViewModel[],
): { readonly tasks: readonly string[]; readonly machine: string } | undefined {
  const cut = machines.filter(({ truth }) => truth === 'cut');
  if (cut.length === 0) return undefined;
  const elsewhere = new Set(
    machines
      .filter(({ truth }) => truth === 'on')
      .flatMap(({ tasks }) => tasks.filter(({ state }) => state === 'running').map(({ name }) => name)),
  );
  for (const { name, tasks } of cut) {
    // The tasks of a global service have no slot number, and are not replaced on other machines.
    const twice = tasks.filter(
      (task) =>
        task.state === 'running' &&
        task.wanted === 'stop' &&
        /\.\d+$/.test(task.name) &&
        elsewhere.has(task.name),
    );
    if (twice.length > 0) return { tasks: twice.map((task) => task.name).sort(), machine: name };
  }
  return undefined;
}
