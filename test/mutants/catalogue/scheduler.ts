// Mutants of the scheduler and of placement constraints.

import type { Mutant } from '../mutant.ts';

export const scheduler: readonly Mutant[] = [
  {
    id: 'S-1',
    title: 'reservations are checked only for the first task of a batch',
    file: 'src/simulation/manager/scheduler/spread.ts',
    anchor: 'if (passes(deal, contender.info)) return false;',
    replacement: 'if (deal.demand.hostPorts.length + deal.demand.maxReplicas === 0) return false;',
  },
  {
    id: 'S-2',
    title: 'stopping tasks count when balancing nodes',
    file: 'src/simulation/manager/scheduler/nodes.ts',
    anchor: 'const active = task.desiredState <= TaskState.Complete;',
    replacement: 'const active = true;',
  },
  {
    id: 'S-3',
    title: 'tasks are spread over nodes instead of over the preferences',
    file: 'src/simulation/manager/scheduler/tree.ts',
    anchor: 'buildTree(field, spread.flatMap(parsePreference), demand);',
    replacement: 'buildTree(field, spread.slice(0, 0).flatMap(parsePreference), demand);',
  },
  {
    id: 'S-4',
    title: 'failures on a node do not count at all',
    file: 'src/simulation/manager/scheduler/rank.ts',
    anchor: 'return failures < failuresThatDownRank ? 0 : failures;',
    replacement: 'return 0;',
  },
  {
    id: 'S-5',
    title: 'a node is deprioritized after only four failures',
    file: 'src/simulation/manager/scheduler/nodes.ts',
    anchor: 'export const failuresThatDownRank = 5;',
    replacement: 'export const failuresThatDownRank = 4;',
  },
  {
    id: 'S-6',
    title: 'failures are never forgotten',
    file: 'src/simulation/manager/scheduler/nodes.ts',
    anchor: 'if (now - time <= failureWindow) count++;',
    replacement: 'count++;',
  },
  {
    id: 'S-7',
    title: 'failures of one version of a service count for the next',
    file: 'src/simulation/manager/scheduler/nodes.ts',
    anchor: 'task.specVersion ?? 0}`;',
    replacement: '0}`;',
  },
  {
    id: 'S-8',
    title: 'an explanation names the wrong filter',
    file: 'src/simulation/manager/scheduler/filter.ts',
    anchor: 'describe(filter, nodes))',
    replacement: "describe(filter === 'resources' ? 'plugins' : filter, nodes))",
  },
  {
    id: 'S-9',
    title: 'a node that passes does not reset the counters of an explanation',
    file: 'src/simulation/manager/scheduler/spread.ts',
    anchor: 'before.clear();',
    replacement: '',
  },
  {
    id: 'S-10',
    title: 'a rejection counts for all filters that follow, too',
    file: 'src/simulation/manager/scheduler/filter.ts',
    anchor: 'tally.set(filter, (tally.get(filter) ?? 0) + nodes);',
    replacement:
      'for (const later of filterNames.slice(filterNames.indexOf(filter))) tally.set(later, (tally.get(later) ?? 0) + nodes);',
  },
  {
    id: 'S-11',
    title: 'a host port is not released when its task ends',
    file: 'src/simulation/manager/scheduler/nodes.ts',
    anchor: 'for (const port of known.hostPorts) info.hostPorts.delete(port);',
    replacement: '',
  },
  {
    id: 'S-12',
    title: 'a host port may be taken twice',
    file: 'src/simulation/manager/scheduler/nodes.ts',
    anchor: 'for (const port of hostPorts) info.hostPorts.add(port);',
    replacement: '',
  },
  {
    id: 'S-13',
    title: 'a node may have one more than the maximum of replicas',
    file: 'src/simulation/manager/scheduler/filter.ts',
    anchor: 'activeOf(info, demand.serviceId) < demand.maxReplicas',
    replacement: 'activeOf(info, demand.serviceId) <= demand.maxReplicas',
  },
  {
    id: 'S-14',
    title: 'a drained node gets tasks',
    file: 'src/simulation/manager/scheduler/filter.ts',
    anchor: "info.node.spec.availability === 'active'",
    replacement: "info.node.spec.availability !== 'pause'",
  },
  {
    id: 'S-15',
    title: 'a paused node gets tasks',
    file: 'src/simulation/manager/scheduler/filter.ts',
    anchor: "info.node.spec.availability === 'active'",
    replacement: "info.node.spec.availability !== 'drain'",
  },
  {
    id: 'S-16',
    title: 'a node update resets its reservations',
    file: 'src/simulation/manager/scheduler/nodes.ts',
    anchor: 'known.memoryBytes -= reservations.memoryBytes;',
    replacement: '',
  },
  {
    id: 'S-17',
    title: 'a preassigned task is scheduled like any other',
    file: 'src/simulation/manager/scheduler/state.ts',
    anchor: 'state.preassigned.set(task.id, task);',
    replacement: 'state.queue.set(task.id, task);\n    state.tickWanted = true;',
  },
  {
    id: 'S-18',
    title: 'a pass does not wait for the end of a burst of commits',
    file: 'src/simulation/manager/scheduler/scheduler.ts',
    anchor: "state.debounce = { timerId: context.later(commitGap, { kind: 'debounce' }), since: now };",
    replacement: "state.debounce = { timerId: context.later(0, { kind: 'debounce' }), since: now };",
  },
  {
    id: 'S-19',
    title: 'a continuous stream of commits delays scheduling forever',
    file: 'src/simulation/manager/scheduler/scheduler.ts',
    anchor: 'if (now - debounce.since > longestBurst) {',
    replacement: 'if (now < debounce.since) {',
  },
  {
    id: 'S-20',
    title: 'a decision overwrites a concurrent change',
    file: 'src/simulation/manager/scheduler/pass.ts',
    anchor: 'const unchanged = nodeIsFresh && stored.meta.version === task.meta.version;',
    replacement: 'const unchanged = nodeIsFresh;',
  },
  {
    id: 'S-21',
    title: 'a task whose placement failed still holds its resources',
    file: 'src/simulation/manager/scheduler/pass.ts',
    anchor: 'if (info !== undefined) untrackTask(info, task.id);',
    replacement: '',
  },
  {
    id: 'S-22',
    title: 'constraint values are compared case-sensitively',
    file: 'src/simulation/model/constraint.ts',
    anchor:
      'const equal = actual === value || (actual.length === value.length && fold(actual) === fold(value));',
    replacement: 'const equal = actual === value;',
  },
  {
    id: 'S-23',
    title: 'a missing label matches any value',
    file: 'src/simulation/model/constraint.ts',
    anchor: "compare(constraint, lookupLabel(node.spec.labels, constraint.label) ?? '')",
    replacement: 'compare(constraint, lookupLabel(node.spec.labels, constraint.label) ?? constraint.value)',
  },
  {
    id: 'S-24',
    title: 'a missing label does not satisfy !=',
    file: 'src/simulation/model/constraint.ts',
    anchor: "return compare(constraint, lookupLabel(node.spec.labels, constraint.label) ?? '');",
    replacement: `return (
        lookupLabel(node.spec.labels, constraint.label) !== undefined &&
        compare(constraint, lookupLabel(node.spec.labels, constraint.label) ?? '')
      );`,
  },
];
