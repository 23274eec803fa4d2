// Jobs: services whose tasks end by themselves. A replicated job needs a number of completed tasks, a global
// job one on each node.

import type { ServiceMode } from './spec.ts';

export function isJob(mode: ServiceMode): boolean {
  return mode.kind === 'replicated-job' || mode.kind === 'global-job';
}
