import type { ClusterShape, MachineShape } from '../../../src/simulation/cluster/shape.ts';

/** `manager1` ... and `worker1` ..., all with the defaults. */
export function ordinaryCluster(managers: number, workers: number): ClusterShape {
  const machines: MachineShape[] = [];
  for (let i = 1; i <= managers; i++) machines.push({ name: `manager${i}`, role: 'manager' });
  for (let i = 1; i <= workers; i++) machines.push({ name: `worker${i}`, role: 'worker' });
  return { machines };
}
