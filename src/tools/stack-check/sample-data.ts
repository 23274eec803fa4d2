// Writes sample data into a service's volumes when a failure of `swarmlab check` (a trial) is replayed, so that the
// user can see the data being lost. The check itself needs no data: it only tracks where each container stores it.

import { quoted } from '../../lab/base/shell-words.ts';
import { servicePrograms } from '../../lab/observe/programs.ts';
import { ContainerTracker } from '../../lab/observe/running.ts';
import type { Plan, PlanLine } from '../../lab/session/plan/plan.ts';
import { setupOfPlan } from '../../lab/session/races.ts';
import { Session } from '../../lab/session/session.ts';
import { Terminals } from '../../lab/shell/terminals.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { formatDuration, millisecond, parseDuration } from '../../simulation/model/duration.ts';
import { isIn } from '../../simulation/model/images/known-images.ts';
import { play } from '../run/plan.ts';

interface DataPlace {
  readonly machine: string;
  /** The name of a volume, or a directory of the machine. */
  readonly source: string;
}

/** The mounts that hold the data of a service's running containers. Data outside any mount is not listed. */
export function dataPlacesOf(swarm: Swarm, service: string): readonly DataPlace[] {
  const { data = [] } = servicePrograms(swarm.world).get(service) ?? {};
  return ContainerTracker.of(swarm)
    .list(service)
    .flatMap(({ machine, container: { mounts } }) => {
      const innermostFirst = mounts.toSorted((a, b) => b.target.length - a.target.length);
      const sources = data.flatMap(
        (path) => innermostFirst.find(({ target }) => isIn(path, target))?.source || [],
      );
      return [...new Set(sources)].map((source) => ({ machine, source }));
    });
}

/** How long before the trial the data is written, so that it reaches the disk before the first fault. */
const writtenBefore = 200 * millisecond;

/**
 * Adds writes of sample data for a service to a plan, just before the trial.
 * @param from when the trial starts, in microseconds
 */
export async function withSampleData(
  plan: Plan,
  service: string,
  from: number,
): Promise<{ readonly plan: Plan; readonly sources: readonly string[] }> {
  const at = Math.max(0, from - writtenBefore);
  const session = new Session(setupOfPlan(plan), { hasStory: false });
  await play({ ...plan, until: formatDuration(at) }, session, new Terminals({ session, print: () => {} }));
  const places = dataPlacesOf(session.swarm, service);
  const writes = places.map(({ machine, source }) => `lab volume ${machine} ${quoted(source)} records 1000`);
  return { plan: withLinesAt(plan, at, writes), sources: places.map(({ source }) => source) };
}

/** Inserts commands into a plan at `time`, before the plan's own lines for that time. */
export function withLinesAt(plan: Plan, time: number, commands: readonly string[]): Plan {
  const before = plan.lines.filter(({ at }) => parseDuration(at) < time).length;
  const lines = commands.map((type): PlanLine => ({ at: formatDuration(time), type }));
  return { ...plan, lines: plan.lines.toSpliced(before, 0, ...lines) };
}
