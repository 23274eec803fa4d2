// A trial as a plan that states what the trial breaks.

import { propertyLine } from '../../../lab/properties/lines.ts';
import type { Plan } from '../../../lab/session/plan/plan.ts';
import { type DataPlace, withLinesAt } from '../sample-data.ts';

export interface Replay {
  /** That of the trial, which all of its cells share. */
  readonly plan: Plan;
  /** When the trial starts, in microseconds. */
  readonly from: number;
  readonly properties: readonly string[];
  /** The full name of the service that the cell is about. Empty for the swarm itself. */
  readonly service: string;
  /** The full names of the other services that the cell's address needs. */
  readonly route: readonly string[];
  /** What to watch of that service. */
  readonly about: 'data' | 'update' | 'tasks';
}

/** What the playground shows of the replay of a cell or a finding. */
export interface Watched extends Pick<Replay, 'service' | 'route' | 'about'> {
  /** Where the replay has written data, if it is about data. */
  readonly written?: readonly DataPlace[] | undefined;
}

export function replayPlan({ plan, from, properties }: Replay): Plan {
  return withLinesAt(
    plan,
    from,
    properties.map((text) => propertyLine(text)),
  );
}
