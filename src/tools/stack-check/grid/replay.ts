// A trial as a plan that states what the trial breaks.

import { quoted } from '../../../lab/base/shell-words.ts';
import type { Plan } from '../../../lab/session/plan/plan.ts';
import { formatDuration, parseDuration } from '../../../simulation/model/duration.ts';

export interface Replay {
  /** That of the trial, which all of its cells share. */
  readonly plan: Plan;
  /** When the trial starts, in microseconds. */
  readonly from: number;
  readonly properties: readonly string[];
  /** The full name of the service that the cell is about. Empty for the swarm itself. */
  readonly service: string;
}

export function replayPlan({ plan, from, properties }: Replay): Plan {
  const before = plan.lines.filter(({ at }) => parseDuration(at) < from).length;
  const stated = properties.map((text) => ({
    at: formatDuration(from),
    type: `lab property ${quoted(text)}`,
  }));
  return { ...plan, lines: plan.lines.toSpliced(before, 0, ...stated) };
}
