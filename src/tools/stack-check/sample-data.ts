// Gives a service data in the replay of a trial. Trials need none, because they follow where its containers keep it.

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

/** Where the running containers of a service keep their data, unless that is in their own files. */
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

/** Long enough to reach the disk before the trial's first fault. */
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

/** They come before the plan's own lines of that moment. */
export function withLinesAt(plan: Plan, time: number, commands: readonly string[]): Plan {
  const before = plan.lines.filter(({ at }) => parseDuration(at) < time).length;
  const lines = commands.map((type): PlanLine => ({ at: formatDuration(time), type }));
  return { ...plan, lines: plan.lines.toSpliced(before, 0, ...lines) };
}
