// The settings that can keep an update out of a race. Callers test them before they offer one.

import { second } from '../../simulation/model/duration.ts';
import type { UpdateRace } from '../../simulation/model/races.ts';
import type { ServiceSpec } from '../../simulation/model/spec.ts';
import { edits, type SpecEdit } from './catalogue.ts';

/** The most promising edit comes first. */
export function editsAgainst(race: UpdateRace, { task: { container } }: ServiceSpec): readonly SpecEdit[] {
  switch (race) {
    case 'extra-slot':
      // The updater sees the failure while the worker waits.
      return [edits.update({ delay: 5 * second })];
    case 'short-rollback': {
      // Without a health check, the old task stops even for a release that crashes. Two tasks must not share data.
      const hasCheck = (container.healthCheck?.test[0] ?? 'NONE') !== 'NONE';
      const mayStartFirst = hasCheck && container.mounts.every(({ readOnly }) => readOnly);
      return [
        ...(mayStartFirst ? [edits.update({ order: 'start-first' })] : []),
        edits.restart({ delay: 0 }),
      ];
    }
    case 'leftover-tasks':
      return [edits.stopFirst()];
  }
}
