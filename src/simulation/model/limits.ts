// The size limits of a simulated swarm, listed in docs/reference/limits.md. A real swarm grows until its
// managers run out of memory; here that would end the whole process.

export const sizeLimits = {
  /** Every node tracks every manager, and every manager has its own store. */
  managers: 250,
  workers: 10_000,
  /** Including those that are added during a run. */
  machines: 12_000,
  tasksPerService: 100_000,
  /** The desired tasks of all services together. */
  tasks: 200_000,
  /** The one-way links between machines that one network fault changes. */
  linksPerFault: 4_000_000,
} as const;
