// Suggests changes to the settings that decide the longest phases of an outage.

import { groupsOf } from '../../lab/base/groups.ts';
import { byDescending } from '../../lab/base/order.ts';
import { balancerChecks, heartbeatPeriod } from '../../lab/fixes/machine-remedies.ts';
import type { Offer } from '../../lab/fixes/remedies.ts';
import { usualValues } from '../../lab/fixes/values.ts';
import type { Phase, PhaseSetting } from '../../lab/observe/outages/phases.ts';
import { balancerInterval } from '../../lab/observe/outages/waits.ts';
import type { Session } from '../../lab/session/session.ts';
import { second } from '../../simulation/model/duration.ts';
import type { OfferedRemedy, RemedyPart } from './remedy-part.ts';
import { partsOf } from './service-parts.ts';

/** A change, and the seconds by which it is expected to shorten the outage. */
export interface Saving {
  readonly change: RemedyPart;
  readonly seconds: number;
}

/** The usual value of a setting in microseconds, and a function that offers the change to a value. */
type Shortening = readonly [usual: number, change: (value: number) => OfferedRemedy];

/** The settings that shorten a wait. Settings that make a wait endless are left to cause-remedies.ts. */
function shorteningsOf(offer: Offer): Readonly<Partial<Record<PhaseSetting, Shortening>>> {
  return {
    '--restart-delay': [usualValues.restartDelay, (delay) => offer('restartDelay', delay)],
    '--health-interval': [usualValues.healthInterval, (time) => offer('healthInterval', time)],
    '--health-start-interval': [usualValues.healthInterval, (time) => offer('startInterval', time)],
    '--stop-grace-period': [usualValues.stopGracePeriod, (grace) => offer('shorterGrace', grace)],
    '--dispatcher-heartbeat': [usualValues.heartbeat, heartbeatPeriod],
    [balancerInterval]: [usualValues.balancerInterval, balancerChecks],
    '--update-delay': [0, () => offer('noDelay', 'update')],
    '--rollback-delay': [0, () => offer('noDelay', 'rollback')],
    '--update-monitor': [usualValues.shortMonitor, (time) => offer('shorterMonitor', 'update', time)],
    '--rollback-monitor': [usualValues.shortMonitor, (time) => offer('shorterMonitor', 'rollback', time)],
  };
}

/** The changes that shorten the phases, the largest saving first. */
export function savingsIn(phases: readonly Phase[], offer: Offer, session: Session): readonly Saving[] {
  const usual = new Map(Object.entries(shorteningsOf(offer)));
  const waits = phases.flatMap((phase) => [phase, ...(phase.otherSlot ? [phase.otherSlot] : [])]);
  return groupsOf(waits, ({ setting }) => setting ?? '')
    .flatMap((alike) => {
      const [target = 0, changeTo] = usual.get(alike[0].setting ?? '') ?? [];
      const saved = alike.map(({ seconds, value }) =>
        typeof value === 'number' && value * second > target ? seconds * (1 - target / second / value) : 0,
      );
      const seconds = saved.reduce((sum, each) => sum + each, 0);
      const changes = seconds > 0 && changeTo ? partsOf(changeTo(target), session) : [];
      return changes.map((change) => ({ change, seconds }));
    })
    .sort(byDescending(({ seconds }) => seconds));
}

/** The fewest changes that together save this many seconds. Empty if all of them save less. */
export function enoughFor(seconds: number, savings: readonly Saving[]): readonly RemedyPart[] {
  let left = seconds;
  const last = savings.findIndex((saving) => {
    left -= saving.seconds;
    return left <= 0;
  });
  return savings.slice(0, last + 1).map(({ change }) => change);
}
