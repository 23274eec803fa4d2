// What the headline says: the first of these facts that is so. The order is fixed, so that the same trouble always stands there.

import type { MachinePicture } from '../../../observe/view-model.ts';
import type { Marks } from '../../protocol.ts';
import type { SwarmPicture } from '../state/world.ts';

export type Headline =
  | { readonly what: 'no swarm'; readonly machines: number }
  | { readonly what: 'asks'; readonly machine: string; readonly silent: number | undefined }
  | { readonly what: 'no leader'; readonly silent: number | undefined }
  | { readonly what: 'paused'; readonly service: string; readonly running: number; readonly wanted: number }
  | { readonly what: 'twice'; readonly tasks: readonly string[]; readonly machine: string }
  | {
      readonly what: 'missing';
      readonly running: number;
      readonly wanted: number;
      /** Machines that are off, cut off or frozen. */
      readonly lost: readonly string[];
      /** Tasks that have no machine. */
      readonly waiting: number;
    }
  | {
      readonly what: 'well';
      readonly tasks: number;
      readonly managers: number;
      readonly machines: number;
      readonly lost: readonly string[];
    }
  | { readonly what: 'empty'; readonly managers: number; readonly machines: number };

export function headlineOf(
  swarm: SwarmPicture,
  machines: readonly MachinePicture[],
  marks: Marks,
  now: number,
): Headline {
  const managers = swarm.managers.filter(({ state }) => state !== 'off').length;
  if (swarm.managers.length === 0) return { what: 'no swarm', machines: machines.length };
  if (swarm.leader === undefined) {
    const silent = silence(marks, now);
    const cut = new Set(machines.filter(({ truth }) => truth === 'cut').map(({ name }) => name));
    const asking = swarm.managers.filter(({ state }) => state === 'asks');
    const candidate = asking.find(({ name }) => !cut.has(name)) ?? asking[0];
    return candidate === undefined
      ? { what: 'no leader', silent }
      : { what: 'asks', machine: candidate.name, silent };
  }
  const paused = swarm.services.find(({ update }) => update === 'paused' || update === 'rollback_paused');
  if (paused !== undefined) {
    return { what: 'paused', service: paused.name, running: paused.running, wanted: paused.wanted };
  }
  const lost = machines.filter(({ truth }) => truth !== 'on').map(({ name }) => name);
  const copies = doubled(machines);
  if (copies !== undefined) return { what: 'twice', ...copies };
  const { running, wanted } = countOf(swarm, machines);
  if (running < wanted) return { what: 'missing', running, wanted, lost, waiting: swarm.waiting.length };
  if (wanted === 0) return { what: 'empty', managers, machines: machines.length - lost.length };
  return { what: 'well', tasks: wanted, managers, machines: machines.length - lost.length, lost };
}

/**
 * Tasks that run and that are wanted, jobs left out: they end. What docker counts has also tasks that nobody wants any more, and tasks of
 * machines that are not heard.
 */
export function countOf(
  { services }: Pick<SwarmPicture, 'services'>,
  machines: readonly MachinePicture[],
): { readonly running: number; readonly wanted: number } {
  const running = new Map<string, number>();
  for (const { tasks } of machines) {
    for (const { service, wanted, state } of tasks) {
      if (wanted === 'run' && state === 'running') running.set(service, (running.get(service) ?? 0) + 1);
    }
  }
  const kept = services.filter(({ mode }) => mode === 'replicated' || mode === 'global');
  return {
    running: kept.reduce((sum, { id, wanted }) => sum + Math.min(wanted, running.get(id) ?? 0), 0),
    wanted: kept.reduce((sum, { wanted }) => sum + wanted, 0),
  };
}

/** Since when nobody leads. */
function silence({ terms }: Marks, now: number): number | undefined {
  const last = terms.findLast(({ from }) => from <= now);
  return last?.to === undefined || last.to > now ? undefined : now - last.to;
}

/** Tasks that run at a machine that cannot be told to stop them, while others run in their place. */
function doubled(
  machines: readonly MachinePicture[],
): { readonly tasks: readonly string[]; readonly machine: string } | undefined {
  const cut = machines.filter(({ truth }) => truth === 'cut');
  if (cut.length === 0) return undefined;
  const elsewhere = new Set(
    machines
      .filter(({ truth }) => truth === 'on')
      .flatMap(({ tasks }) => tasks.filter(({ state }) => state === 'running').map(({ name }) => name)),
  );
  for (const { name, tasks } of cut) {
    const twice = tasks.filter(
      (task) => task.state === 'running' && task.wanted === 'stop' && elsewhere.has(task.name),
    );
    if (twice.length > 0) return { tasks: twice.map((task) => task.name).sort(byText), machine: name };
  }
  return undefined;
}

function byText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
