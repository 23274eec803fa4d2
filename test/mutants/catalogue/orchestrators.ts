// Mutants of the orchestrators and of the constraint enforcer: which slots and nodes have a task.

import type { Mutant } from '../mutant.ts';

export const orchestrators: readonly Mutant[] = [
  {
    id: 'S-37',
    title: 'scaling down removes from the wrong end',
    file: 'src/simulation/manager/orchestrator/replicated.ts',
    anchor: '? scaleDownOrder(slots) :',
    replacement: '? scaleDownOrder(slots).reverse() :',
  },
  {
    id: 'S-38',
    title: 'free slot numbers are not reused',
    file: 'src/simulation/manager/orchestrator/replicated.ts',
    anchor: 'for (let number = 1; occupied.size + added.length',
    replacement: 'for (let number = Math.max(0, ...occupied.keys()) + 1; occupied.size + added.length',
  },
  {
    id: 'S-39',
    title: 'tasks leave a node that is only paused',
    file: 'src/simulation/manager/orchestrator/placement.ts',
    anchor: "node.spec.availability === 'drain'",
    replacement: "node.spec.availability !== 'active'",
  },
  {
    id: 'S-40',
    title: 'a global service stays on a drained node',
    file: 'src/simulation/manager/orchestrator/global.ts',
    anchor: 'shutDown(state, globalTasksOf(tx, node.id));',
    replacement: '',
  },
  {
    id: 'S-41',
    title: 'a global service is not started on a node that becomes ready',
    file: 'src/simulation/manager/orchestrator/global.ts',
    anchor: 'if (clean === undefined) add(state, service, node);',
    replacement: '',
  },
  {
    id: 'S-42',
    title: 'a global service ignores its constraints',
    file: 'src/simulation/manager/orchestrator/global.ts',
    anchor: 'return meetsConstraints(service.spec.task.placement.constraints, node);',
    replacement: 'return meetsConstraints([], node);',
  },
  {
    id: 'S-43',
    title: 'the enforcer keeps tasks on a node that lost a required label',
    file: 'src/simulation/manager/orchestrator/enforcer.ts',
    anchor: '!isAllowed(reader, task, node) ||',
    replacement: '',
  },
  {
    id: 'S-44',
    title: 'the enforcer evicts tasks from paused nodes',
    file: 'src/simulation/manager/orchestrator/enforcer.ts',
    anchor: "if (node?.spec.availability !== 'active') return [];",
    replacement: 'if (node === undefined) return [];',
  },
  {
    id: 'S-45',
    title: 'the enforcer evicts tasks by outdated constraints',
    file: 'src/simulation/manager/orchestrator/enforcer.ts',
    anchor: "reader.get('service', task.serviceId)?.spec.task ?? task.spec",
    replacement: 'task.spec',
  },
];
