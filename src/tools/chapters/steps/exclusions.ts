// Why the scheduler's filters reject each node for a task.

import { groupsOf } from '../../../lab/base/groups.ts';
import { isUnschedulable } from '../../../lab/observe/view-model/shortage.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { compareNatural } from '../../../simulation/docker/output/format.ts';
import { meetsConstraints } from '../../../simulation/manager/orchestrator/placement.ts';
import { evaluateNodes, type NodeVerdict } from '../../../simulation/manager/scheduler/verdict.ts';
import type { Node, Task } from '../../../simulation/model/objects.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import { type Exclusion, maxMachinesWithReasons, type Refusal } from './step.ts';

export function exclusions(
  task: Task,
  verdicts: readonly NodeVerdict[],
  state: Reader,
): readonly Exclusion[] {
  const rejected = verdicts
    .flatMap(({ nodeId, failing: [filter] }) => {
      const node = state.get('node', nodeId);
      const reason = node && (unavailability(node) ?? filter);
      if (node === undefined || reason === undefined) return [];
      const constraints = task.spec.placement.constraints.filter(
        (each) => reason === 'constraints' && !meetsConstraints([each], node),
      );
      // Skip an outdated verdict: at the commit that changes a node, the scheduler has not seen the change yet.
      const isOutdated =
        reason === 'ready'
          ? node.status.state === 'ready'
          : reason === 'constraints' && constraints.length === 0;
      return isOutdated ? [] : { reason, constraints, machine: node.description?.hostname ?? nodeId };
    })
    .sort((a, b) => compareNatural(a.machine, b.machine));
  return groupsOf(rejected, ({ reason, constraints }) => [reason, constraints]).map((group) => ({
    reason: group[0].reason,
    constraints: group[0].constraints,
    machines: group.map(({ machine }) => machine),
  }));
}

function unavailability({ status, spec }: Node): Exclusion['reason'] | undefined {
  if (status.state === 'down') return 'down';
  return spec.availability === 'active' ? undefined : spec.availability;
}

/** Lists the services with a task that fits no node, and why. `reasons` is empty without a leader or in a big swarm. */
export function refusalsIn(swarm: Swarm): readonly Refusal[] {
  const state = swarm.state();
  if (state === undefined) return [];
  const isSmall = swarm.machines.length <= maxMachinesWithReasons;
  const scheduler = swarm.leadership()?.reactors?.scheduler;
  const waiting = state.list('task').filter((task) => task.nodeId === '' && isUnschedulable(state, task));
  // The scheduler counts a task on its node before that assignment is committed to the store.
  const isPlaced = ({ id }: Task) =>
    [...(scheduler?.nodes.values() ?? [])].some(({ tasks }) => tasks.has(id));
  return groupsOf(waiting, ({ serviceId }) => serviceId).map(([task]) => ({
    service: task.serviceAnnotations.name,
    reasons:
      scheduler && isSmall && !isPlaced(task)
        ? exclusions(task, evaluateNodes(scheduler, task, state, swarm.world.now), state)
        : [],
  }));
}
