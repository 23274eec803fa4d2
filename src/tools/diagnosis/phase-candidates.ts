// Suggests changes to the settings that decide the longest phases of an outage.

import { groupsOf } from '../../lab/base/groups.ts';
import { byDescending } from '../../lab/base/order.ts';
import { timeText } from '../../lab/base/time.ts';
import type { Phase } from '../../lab/observe/outages/phases.ts';
import { balancerInterval } from '../../lab/observe/outages/waits.ts';
import { graceNormal } from '../../simulation/manager/dispatcher/nodes.ts';
import {
  defaultClusterSpec,
  defaultRestartDelay,
  defaultStopGracePeriod,
  defaultUpdateMonitor,
} from '../../simulation/model/defaults.ts';
import { second } from '../../simulation/model/duration.ts';
import type { Candidate, ServiceCandidates } from './service-candidates.ts';

/** A change, and the seconds by which it is expected to shorten the outage. */
export interface Saving {
  readonly change: Candidate;
  readonly seconds: number;
}

/** For each setting, a usual value in microseconds, and the change to it. Shorter ones do more harm than good. */
function usualValues(
  edit: ServiceCandidates,
): ReadonlyMap<string, readonly [number, (value: number) => Candidate | false]> {
  return new Map([
    ['--restart-delay', [defaultRestartDelay, edit.restartDelay]],
    ['--health-interval', [5 * second, edit.healthInterval]],
    ['--stop-grace-period', [defaultStopGracePeriod, edit.stopGracePeriod]],
    ['--dispatcher-heartbeat', [defaultClusterSpec.dispatcherHeartbeat, heartbeatPeriod]],
    [balancerInterval, [2 * second, balancerChecks]],
    ['--update-delay', [0, () => edit.noUpdateDelay]],
    ['--update-monitor', [defaultUpdateMonitor, edit.monitor]],
  ]);
}

function heartbeatPeriod(period: number): Candidate {
  return {
    setting: 'heartbeat period',
    text: `shorten the heartbeat period (docker swarm update --dispatcher-heartbeat ${timeText(period)})`,
    swarm: (spec) => ({ ...spec, dispatcherHeartbeat: Math.min(period, spec.dispatcherHeartbeat) }),
    price: `replaces the tasks of a node that is silent for ${timeText(graceNormal * period)}`,
  };
}

function balancerChecks(interval: number): Candidate {
  return {
    setting: balancerInterval,
    text: `let the load balancer check more often (${balancerInterval} ${timeText(interval)})`,
    balancer: (config) => ({ ...config, checkEvery: Math.min(interval, config.checkEvery) }),
  };
}

/** The changes that shorten the phases, the largest saving first. */
export function savingsIn(phases: readonly Phase[], edit: ServiceCandidates): readonly Saving[] {
  const usual = usualValues(edit);
  const waits = phases.flatMap((phase) => [phase, ...(phase.otherSlot ? [phase.otherSlot] : [])]);
  return groupsOf(waits, ({ setting }) => setting ?? '')
    .flatMap((alike) => {
      const [target = 0, changeTo] = usual.get(alike[0].setting ?? '') ?? [];
      const saved = alike.map(({ seconds, value }) =>
        typeof value === 'number' && value * second > target ? seconds * (1 - target / second / value) : 0,
      );
      const seconds = saved.reduce((sum, each) => sum + each, 0);
      const change = seconds > 0 && changeTo?.(target);
      return change ? { change, seconds } : [];
    })
    .sort(byDescending(({ seconds }) => seconds));
}

/** The fewest changes that together save this many seconds. Empty if all of them save less. */
export function enoughFor(seconds: number, savings: readonly Saving[]): readonly Candidate[] {
  let left = seconds;
  const last = savings.findIndex((saving) => {
    left -= saving.seconds;
    return left <= 0;
  });
  return savings.slice(0, last + 1).map(({ change }) => change);
}
