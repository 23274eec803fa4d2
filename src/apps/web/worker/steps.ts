// Finds the steps in which a presentation shows a branch, by replaying its run with more watchers. Loaded on demand.

import { collectTasks, versionsOf } from '../../../lab/observe/view-model/task-versions.ts';
import { UpdateHistory } from '../../../lab/observe/view-model/update-history.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { type Write, watchWrites } from '../../../tools/chapters/steps/commands.ts';
import { refusalsIn } from '../../../tools/chapters/steps/exclusions.ts';
import { memoryIn, watchMemory } from '../../../tools/chapters/steps/memory.ts';
import { watchElections, watchEntries } from '../../../tools/chapters/steps/raft-events.ts';
import { watchRequests } from '../../../tools/chapters/steps/request-events.ts';
import { watchServices } from '../../../tools/chapters/steps/service-events.ts';
import type { Step, StepEvent } from '../../../tools/chapters/steps/step.ts';
import { entrySteps, stepsOf } from '../../../tools/chapters/steps/steps.ts';
import { TaskVersions } from '../../../tools/chapters/versions.ts';
import { maskedTexts } from '../../../tools/io/hiding/masks.ts';
import type { Answers } from '../protocol.ts';
import type { Branches } from './branches.ts';
import { valuesOf } from './hidden-values.ts';
import { replayTo } from './past.ts';
import type { Run } from './run.ts';
import { type PageBranch, runOf } from './worlds.ts';

/** Is called before the replay, and may add watchers. */
type OnReplay = (swarm: Run['swarm']) => void;

/** The maximum number of slots in the chart of an update. Each then gets about two pixels. */
const maxLanes = 200;

/** The steps, with what their pictures need to know in advance. */
export async function presentationOf(branches: Branches, entrySince?: number): Promise<Answers['steps']> {
  const numbers = new TaskVersions();
  let tasks: readonly Task[] = [];
  let history: UpdateHistory | undefined;
  const steps = await stepsOfShown(branches, entrySince, (swarm) => {
    [tasks, history] = [collectTasks(swarm), new UpdateHistory(swarm, maxLanes)];
    swarm.watch(history);
    numbers.watch(swarm);
  });
  const versions = versionsOf(tasks, ({ serviceId, id }) => numbers.of(serviceId, id));
  const updates = history?.until(branches.run.now) ?? [];
  return { steps, versions, updates: valuesOf(branches.branch)(() => maskedTexts(updates, 'all')) };
}

export async function stepsOfShown(
  branches: Branches,
  entrySince: number | undefined,
  onReplay?: OnReplay,
): Promise<readonly Step[]> {
  if (entrySince !== undefined) return entrySteps(eventsOf(branches.run, entrySince));
  const run = await withPast(branches.run);
  if (run !== undefined) {
    branches.all[branches.shown] = { ...branches.branch, run };
    branches.show(branches.shown);
  }
  return stepsOfBranch(branches.branch, onReplay);
}

export function stepsOfBranch(
  { run, narration }: Pick<PageBranch, 'run' | 'narration'>,
  onReplay?: OnReplay,
): readonly Step[] {
  const from = run.past.begins;
  let writes = (): readonly Write[] => [];
  let isMemoryScarce = (): boolean => false;
  const events = eventsOf(run, from, (replayed) => {
    isMemoryScarce = watchMemory(replayed);
    writes = watchWrites(replayed, run.swarm.world.journal);
    onReplay?.(replayed);
  });
  const chapters = narration?.chapters ?? [];
  const steps = valuesOf({ run, narration })(() =>
    stepsOf(maskedTexts(events, 'all'), maskedTexts(chapters, 'all'), { from, to: run.now }, writes()),
  );
  if (!isMemoryScarce() && !events.some(({ what }) => what === 'pending')) return steps;
  const replayed = run.swarm.at(run.past.at(run.swarm.world, from - 1));
  return steps.map((step) => {
    replayTo(replayed.world, run.swarm.world, step.at);
    const memory = isMemoryScarce() ? memoryIn(replayed, step.merged) : [];
    return { ...step, waiting: refusalsIn(replayed), memory };
  });
}

/** Replays the commands of a saved session, which has no past. Undefined unless they lead to the same world. */
async function withPast({ base, session, served, swarm }: Run): Promise<Run | undefined> {
  if (base.kind !== 'session' || session.history === undefined || served !== undefined) return undefined;
  const run = await runOf(session.plan);
  return run.swarm.world.digest === swarm.world.digest ? run : undefined;
}

/** The events from a time on, in order. */
function eventsOf(run: Run, from: number, onReplay?: OnReplay): readonly StepEvent[] {
  const { past, swarm, timeline, now } = run;
  const events: StepEvent[] = [];
  const replayed = swarm.at(past.at(swarm.world, from - 1));
  for (const watch of [watchElections, watchEntries, watchServices])
    watch(replayed, (event) => events.push(event));
  const requests = watchRequests(replayed);
  onReplay?.(replayed);
  replayTo(replayed.world, swarm.world, now);
  events.push(...requests());
  for (const event of timeline.marks.timelineEvents) {
    if (event.what !== 'property') events.push(event);
    else if (event.verdict === 'violated')
      events.push({ what: 'violated', at: event.at, property: event.property });
  }
  return events.filter(({ at }) => at >= from && at <= now).sort((a, b) => a.at - b.at);
}
