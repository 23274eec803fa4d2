// Finds the steps of a branch, by replaying it with further watchers. Loaded on demand.

import { watchElections, watchEntries } from '../../../tools/chapters/steps/raft-events.ts';
import { watchServices } from '../../../tools/chapters/steps/service-events.ts';
import type { Step, StepEvent } from '../../../tools/chapters/steps/step.ts';
import { entrySteps, stepsOf } from '../../../tools/chapters/steps/steps.ts';
import type { Branches } from './branches.ts';
import { replayTo } from './past.ts';
import type { Run } from './run.ts';
import { type PageBranch, runOf } from './worlds.ts';

export async function stepsOfShown(
  branches: Branches,
  entrySince: number | undefined,
): Promise<readonly Step[]> {
  if (entrySince !== undefined) return entrySteps(eventsOf(branches.run, entrySince));
  const run = await withPast(branches.run);
  if (run !== undefined) {
    branches.all[branches.shown] = { ...branches.branch, run };
    branches.show(branches.shown);
  }
  return stepsOfBranch(branches.branch);
}

export function stepsOfBranch({ run, narration }: Pick<PageBranch, 'run' | 'narration'>): readonly Step[] {
  const from = run.past.begins;
  return stepsOf(eventsOf(run, from), narration?.chapters ?? [], { from, to: run.now });
}

/** A saved session has no past. Its commands give one, if they lead to the same world. */
async function withPast({ base, session, served, swarm }: Run): Promise<Run | undefined> {
  if (base.kind !== 'session' || session.history === undefined || served !== undefined) return undefined;
  const run = await runOf(session.plan);
  return run.swarm.world.digest === swarm.world.digest ? run : undefined;
}

/** The events from a time on, in order. */
function eventsOf({ past, swarm, timeline, now }: Run, from: number): readonly StepEvent[] {
  const events: StepEvent[] = [];
  const replayed = swarm.at(past.at(swarm.world, from - 1));
  for (const watch of [watchElections, watchEntries, watchServices])
    watch(replayed, (event) => events.push(event));
  replayTo(replayed.world, swarm.world, now);
  for (const event of timeline.marks.timelineEvents) {
    if (event.what !== 'property') events.push(event);
    else if (event.verdict === 'violated')
      events.push({ what: 'violated', at: event.at, property: event.property });
  }
  return events.filter(({ at }) => at >= from && at <= now).sort((a, b) => a.at - b.at);
}
