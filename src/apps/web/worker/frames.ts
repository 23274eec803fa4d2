// Builds the frames that the page draws. A frame has only what has changed since the last one.

import { ViewModelBuilder } from '../../../lab/observe/view-model/build-view-model.ts';
import type { UpdateViewModel } from '../../../lab/observe/view-model/update-view.ts';
import type { ViewModel } from '../../../lab/observe/view-model/view-model.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { millisecond } from '../../../simulation/model/duration.ts';
import type { Frame, LinkViewModel } from '../protocol.ts';
import type { Branches } from './branches.ts';
import { NetworkFeed } from './network-feed.ts';
import type { Run } from './run.ts';
import { SentState } from './sent-state.ts';

/** For how long after an update its requests are shown, in microseconds. */
const requestsAfterUpdate = 30_000_000;

/** The latency from which a link is drawn as slow, in microseconds. */
const slowLink = 20 * millisecond;
/** With more machines than this, there are too many links to draw. */
const mostWired = 60;

export class Frames {
  readonly network = new NetworkFeed();
  readonly #sent = new SentState();
  #viewBuilder = new ViewModelBuilder();

  /** Makes the next frame a complete one. */
  startOver(): void {
    this.#viewBuilder = new ViewModelBuilder();
    this.#sent.forget();
  }

  viewOf({ swarm }: Branches): ViewModel {
    return this.#viewBuilder.take(swarm);
  }

  /** Returns undefined if nothing has changed. */
  next(
    { run, swarm, past }: Branches,
    { machines, ...picture }: ViewModel,
    isLesson: boolean,
    playback: Pick<Frame, 'speed' | 'behind' | 'beside'>,
  ): Frame | undefined {
    const { now } = swarm.world;
    const { flights, requests } = past ?? run;
    const legs = requests.take();
    const updates = isLesson ? updatesWithRequests(run, now) : run.updates.at(now);
    const frame: Frame = {
      now,
      end: run.now,
      ...playback,
      ...this.#sent.news(swarm.world, picture, machines, run.timeline.marks, linksOf(swarm), updates),
      machineCount: machines.length,
      flights: flights.take(),
      ...(legs.length > 0 && { requests: legs }),
      ...this.network.news(run, swarm),
    };
    return this.#sent.isNew(frame) ? frame : undefined;
  }
}

function updatesWithRequests({ updates, tally }: Run, now: number): readonly UpdateViewModel[] {
  return updates.at(now).map((update) => ({
    ...update,
    requests: tally.samples(update.from, Math.min(now, update.to + requestsAfterUpdate)),
  }));
}

/** The number of machines and tasks. */
export function objectCount({ machines, waiting }: ViewModel): number {
  return machines.reduce((sum, { tasks }) => sum + 1 + tasks.length, waiting.length);
}

/** The links that the page draws as cut or slow. */
function linksOf({ machines, world }: Swarm): readonly LinkViewModel[] {
  if (machines.length > mostWired) return [];
  return machines.flatMap(({ name: from }) =>
    machines.flatMap(({ name: to }): readonly LinkViewModel[] => {
      if (from === to) return [];
      if (world.isCut(from, to)) return [{ from, to, state: 'cut' }];
      return world.linkOf(from, to).latency >= slowLink ? [{ from, to, state: 'slow' }] : [];
    }),
  );
}
