// A naive evaluator of properties. It shares no code with the probes and monitors: it runs a plan without properties,
// records the state after every event, and reads the verdict off the whole timeline.

import { type Pace, ServiceClient, sendEveryRequest } from '../../../src/lab/observe/service-client.ts';
import type { Operator } from '../../../src/lab/properties/conditions/condition.ts';
import type { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { clearFaults } from '../../../src/simulation/faults/repair.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { TaskState } from '../../../src/simulation/model/state.ts';
import { type Line, runLines, type Setup } from './run.ts';

export const machines = ['manager1', 'manager2', 'manager3', 'worker1'];
const managers = machines.slice(0, 3);

/** @param replies whether each request so far succeeded */
function snapshot(swarm: Swarm, replies: readonly boolean[], homes: Map<number, string>) {
  const { world } = swarm;
  const state = swarm.state();
  const awake = machines.filter((name) => world.isUp(name) && !world.isPaused(name));
  const containers = awake.flatMap((machine) => {
    const agent = swarm.memoryOf(machine)?.agent;
    return [...(agent?.containers.values() ?? [])].flatMap(({ phase, health, taskId }) => {
      const slot = agent?.tasks.get(taskId)?.task.slot;
      return phase === 'running' && slot ? { machine, slot, taskId, health: health.status } : [];
    });
  });
  for (const { slot, machine } of containers) if (!homes.has(slot)) homes.set(slot, machine);
  const [service] = state?.list('service') ?? [];
  const all = state?.list('task') ?? [];
  const desired = all.filter(({ desiredState }) => desiredState <= TaskState.Running);
  const running = desired.filter(({ status }) => status.state === TaskState.Running);
  const termOf = (name: string) => swarm.managerOf(name)?.leadership?.term ?? 0;
  const [leader] = managers.filter(termOf).sort((a, b) => termOf(b) - termOf(a));
  const update = service?.updateStatus?.state;
  const image = service?.spec.task.container.image;
  return {
    at: world.now,
    hasStore: state !== undefined,
    hasService: service !== undefined,
    containers: containers.length,
    healthy: containers.filter(({ health }) => health === 'none' || health === 'healthy').length,
    hasData: homes.size > 0 && containers.every(({ slot, machine }) => homes.get(slot) === machine),
    /** Only a program that ends by itself has the exit code 1 here. */
    crashes: machines
      .flatMap((name) => [...(swarm.memoryOf(name)?.daemon.containers.values() ?? [])])
      .filter(({ exitCode }) => exitCode === 1)
      .map(({ startedAt, finishedAt }) => ({ startedAt, finishedAt })),
    replies,
    tasks: running.length,
    images: [...new Set(running.map(({ spec }) => spec.container.image.replace(/@.*/, '')))].join(),
    hasFailed: all.some(
      ({ status }) => status.state === TaskState.Failed || status.state === TaskState.Rejected,
    ),
    update,
    isConverged:
      service?.spec.mode.kind === 'replicated' &&
      update !== 'updating' &&
      desired.length === service.spec.mode.replicas &&
      desired.every(
        ({ id, nodeId, status, spec }) =>
          status.state === TaskState.Running &&
          (update === 'paused' || spec.container.image === image) &&
          state?.get('node', nodeId)?.status.state === 'ready' &&
          state.get('node', nodeId)?.spec.availability !== 'drain' &&
          containers.some(({ taskId }) => taskId === id),
      ),
    managers: managers.filter((name) => world.isUp(name)).length,
    leader,
    hasQuorum:
      leader !== undefined &&
      awake.includes(leader) &&
      managers.some((name) => name !== leader && awake.includes(name) && !world.isCut(name, leader)),
    nodes: state
      ?.list('node')
      .flatMap(({ status, description }) => (status.state === 'ready' ? [description?.hostname] : [])),
  };
}
export type Snapshot = ReturnType<typeof snapshot>;

export interface Recording {
  /** Undefined if no requests are sent. */
  readonly pace?: Pace;
  readonly repairs: boolean;
  /** How long the run goes on after its last line, in seconds. */
  readonly tail: number;
}

/** `end` is the index of the state after the last line. */
export async function record(lines: readonly Line[], setup: Setup, { pace, repairs, tail }: Recording) {
  const states: Snapshot[] = [];
  const homes = new Map<number, string>();
  let replies: readonly boolean[] = [];
  const requests = new Map<number, { sentAt: number; failedAt?: number; hasSucceeded?: true }>();
  const { swarm } = await runLines(lines, {
    ...setup,
    onSession: ({ swarm }) => {
      // Only the source of the requests is shared. Their outcomes come from the world.
      sendEveryRequest(swarm);
      if (pace !== undefined) new ServiceClient(swarm, { service: 'web' }, pace, () => {});
      states.push(snapshot(swarm, replies, homes));
      swarm.watch({
        note: (_host, note) => {
          if (note.kind === 'request.sent') requests.set(note.id, { sentAt: swarm.world.now });
          if (note.kind !== 'request.ended') return;
          const isGood = note.ending.kind === 'response';
          const { sentAt = 0 } = requests.get(note.id) ?? {};
          requests.set(
            note.id,
            isGood ? { sentAt, hasSucceeded: true } : { sentAt, failedAt: sentAt + note.time },
          );
          replies = [...replies, isGood];
        },
        handled: () => void states.push(snapshot(swarm, replies, homes)),
      });
    },
  });
  if (repairs) clearFaults(swarm);
  const end = states.push(snapshot(swarm, replies, homes)) - 1;
  swarm.advance(tail * second);
  return { states, end, requests: [...requests.values()] };
}
export type Timeline = Awaited<ReturnType<typeof record>>;

/**
 * @param values of the condition in each state; undefined where it cannot be evaluated
 * @returns `held`, `failed`, or `violated at MICROSECONDS`
 */
export function naiveVerdict(
  operator: Operator,
  within: number,
  values: readonly (boolean | undefined)[],
  { states, end }: Pick<Timeline, 'states' | 'end'>,
  { needsContainers = false, hasRunBefore = false } = {},
): string {
  const timeOf = (index: number) => states[index]?.at ?? Number.POSITIVE_INFINITY;
  const limit = within * second;
  const met = values.map((value) => (value === true) !== (operator === 'never'));
  if (operator === 'sometimes') return met.includes(true) ? 'held' : 'failed';
  if (operator === 'eventually')
    return timeOf(Math.max(end, met.lastIndexOf(false) + 1)) <= timeOf(end) + limit ? 'held' : 'failed';
  if (
    !hasRunBefore &&
    (operator === 'always' ? !met.includes(true) : values.every((value) => value === undefined))
  )
    return 'failed';
  let last = { from: Number.NEGATIVE_INFINITY, to: Number.NEGATIVE_INFINITY };
  for (const [i, { at, crashes }] of states.entries()) {
    if (met[i] || !(met[i - 1] ?? (operator === 'never' || hasRunBefore))) continue;
    const isCrash = crashes.some(
      ({ startedAt, finishedAt }) => startedAt >= last.from && at - finishedAt <= 2 * second,
    );
    const continues = needsContainers && isCrash && at - last.to < 30 * second;
    last = { from: continues ? last.from : at, to: timeOf(met.indexOf(true, i)) };
    if (limit === 0 || last.to > last.from + limit) return `violated at ${Math.max(at, last.from + limit)}`;
  }
  // Without a manager at the end, the records cannot show that the condition is false.
  return operator === 'never' && values.at(-1) === undefined ? 'failed' : 'held';
}

/** The verdict of `always` or `eventually` for `responds`, which goes by the requests and not by the states. */
export function naiveVerdictOfRequests(
  operator: Operator,
  within: number,
  { states, end, requests }: Timeline,
): string {
  const limit = within * second;
  const firstSuccess = requests.find(({ hasSucceeded }) => hasSucceeded)?.sentAt;
  if (firstSuccess === undefined) return 'failed';
  const failures = requests.flatMap(({ sentAt, failedAt }) =>
    failedAt === undefined ? [] : { sentAt, failedAt },
  );
  if (operator === 'eventually')
    return failures.every(({ failedAt }) => failedAt <= (states[end]?.at ?? 0) + limit) ? 'held' : 'failed';
  let outage = { from: 0, to: Number.NEGATIVE_INFINITY };
  for (const { sentAt, failedAt } of failures.filter(({ sentAt }) => sentAt >= firstSuccess + second)) {
    outage = {
      from: sentAt - outage.to > 3 * second ? sentAt : outage.from,
      to: Math.max(outage.to, failedAt),
    };
    if (outage.to > outage.from + limit) return `violated at ${outage.from + limit}`;
  }
  return 'held';
}
