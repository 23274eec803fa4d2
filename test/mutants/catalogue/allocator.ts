// Mutants of the allocator.

import type { Mutant } from '../mutant.ts';

export const allocator: readonly Mutant[] = [
  {
    id: 'S-25',
    title: 'an allocated address is not recorded',
    file: 'src/simulation/manager/allocator/addresses.ts',
    anchor: 'space.taken.add(found);',
    replacement: '',
  },
  {
    id: 'S-26',
    title: 'a published port can be allocated to two services',
    file: 'src/simulation/manager/allocator/ports.ts',
    anchor: "if (space.taken.has(port)) return 'requested bit is already allocated';",
    replacement: '',
  },
  {
    id: 'S-27',
    title: 'a new leader does not claim the addresses of the tasks it finds',
    file: 'src/simulation/manager/allocator/allocator.ts',
    anchor: 'restoreTask(state, task);',
    replacement: '',
  },
  {
    id: 'S-28',
    title: 'a new leader does not claim the attachments of the nodes it finds',
    file: 'src/simulation/manager/allocator/allocator.ts',
    anchor: 'restoreNode(state, node);',
    replacement: '',
  },
  {
    id: 'S-29',
    title: 'the gateway address of a network is given out',
    file: 'src/simulation/manager/allocator/networks.ts',
    anchor: 'claimAddress(created, gateway);',
    replacement: '',
  },
  {
    id: 'S-30',
    title: 'a task is pending before its service has its ports',
    file: 'src/simulation/manager/allocator/tasks.ts',
    anchor: 'if (!isServiceAllocated(state, service)) {',
    replacement: "if (service.spec.name === '') {",
  },
  {
    id: 'S-31',
    title: 'a task is pending before its network is allocated',
    file: 'src/simulation/manager/allocator/tasks.ts',
    anchor: 'else if (!state.networks.has(networkId)) {',
    replacement: 'else if (!state.networks.has(networkId)) {\n      continue;',
  },
  {
    id: 'S-32',
    title: 'the address of a finished task is not released',
    file: 'src/simulation/manager/allocator/tasks.ts',
    anchor: 'freeAddresses(state, held);\n  state.tasks.delete(taskId);',
    replacement: 'state.tasks.delete(taskId);',
  },
  {
    id: 'S-33',
    title: 'failed allocations are not retried when a resource is released',
    file: 'src/simulation/manager/allocator/allocator.ts',
    anchor: 'if (state.deallocated || context.now() - state.lastRetry > retryInterval) {',
    replacement: 'if (context.now() - state.lastRetry > retryInterval) {',
  },
  {
    id: 'S-34',
    title: 'a released port is reused immediately',
    file: 'src/simulation/manager/allocator/ports.ts',
    anchor: 'space.cursor = port;',
    replacement: '',
  },
  {
    id: 'S-35',
    title: 'a service keeps one port when its second cannot be allocated',
    file: 'src/simulation/manager/allocator/services.ts',
    anchor: 'freePorts(state.ports, ports.filter(isIngress).map(held));\n      state.services',
    replacement: 'state.services',
  },
  {
    id: 'S-36',
    title: 'an update that does not change the ports allocates new ones',
    file: 'src/simulation/manager/allocator/ports.ts',
    anchor:
      'const automatic = wanted.filter(isAutomatic).map((port) => takeMatching(remembered, port) ?? port);',
    replacement: 'const automatic = wanted.filter(isAutomatic);',
  },
];
