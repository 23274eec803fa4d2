// The page shows a stored frame of its first world while the simulation is still loading. `npm run regenerate -- docs` writes it.

import { firstCommand, firstPlan } from '../../../src/apps/web/first-plan.ts';
import type { Frame } from '../../../src/apps/web/protocol.ts';
import { runOf } from '../../../src/apps/web/worker/worlds.ts';
import { ViewModelBuilder } from '../../../src/lab/observe/view-model/build-view-model.ts';

export const firstFramePath = 'bundling/first-frame.json';

export async function firstFrameText(): Promise<string> {
  const { swarm, lines } = await runOf(firstPlan);
  const { machines, ...picture } = new ViewModelBuilder().take(swarm);
  const timelineEvents = lines
    .filter(({ text }) => text === firstCommand)
    .map(({ at, machine, text }) => ({ at, what: 'line', machine, line: text, clicked: false }) as const);
  const frame: Frame = {
    now: picture.now,
    end: picture.now,
    speed: 0,
    behind: false,
    picture,
    machines: machines.map((each, place) => [place, each] as const),
    machineCount: machines.length,
    flights: [],
    marks: { terms: [], timelineEvents, busy: [], missing: [] },
  };
  return `${JSON.stringify(frame)}\n`;
}
