// The settings that can keep a service out of a race. Callers test them before they offer one.

import { second } from '../../simulation/model/duration.ts';
import { type RaceName, type RaceRemedy, races } from '../../simulation/model/races.ts';
import type { ServiceSpec } from '../../simulation/model/spec.ts';
import { edits, type SpecEdit } from './catalogue.ts';

/** The most promising edit comes first. */
export function editsAgainst(race: RaceName, spec: ServiceSpec): readonly SpecEdit[] {
  return races[race].avoidedBy.flatMap((remedy) => editOf(remedy, spec) ?? []);
}

/** Undefined if the remedy does not suit the service. */
function editOf(remedy: RaceRemedy, { task: { container } }: ServiceSpec): SpecEdit | undefined {
  switch (remedy) {
    case 'update delay':
      return edits.update({ delay: 5 * second });
    case 'start-first': {
      // Without a health check, the old task stops even for a release that crashes. Two tasks must not share data.
      const hasCheck = (container.healthCheck?.test[0] ?? 'NONE') !== 'NONE';
      const mayStartFirst = hasCheck && container.mounts.every(({ readOnly }) => readOnly);
      return mayStartFirst ? edits.update({ order: 'start-first' }) : undefined;
    }
    case 'stop-first':
      return edits.stopFirst();
    case 'no restart delay':
      return edits.restart({ delay: 0 });
  }
}
