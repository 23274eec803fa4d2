// Replaces the world that the worker runs.

import type { WorldSource } from '../../protocol.ts';
import { forget } from './explanation.ts';
import { tell } from './worker-link.ts';

export function begin(world: WorldSource): void {
  forget();
  tell({ kind: 'begin', world });
}
