// The budget for all work on the report of a failed run: reruns, replays and trials in copies of the world. It counts
// simulated events and not wall-clock time, so a report is the same on every machine.
//
// The budget is the meter of the failed world, and so also of its copies and replays. Each rerun gets it too. A step
// of the report asks the budget before it simulates, and otherwise ends with what it knows.

import type { EventMeter } from '../../simulation/sim/world.ts';

/** The size of a budget. A fix has to pass all runs of the user's test, so a test with many runs gets more. */
export const reportEvents = { manyRuns: 2_000_000, oneRun: 500_000 } as const;

/** How much of the events that are left one step may use, so that later steps get some too. */
const shares = { fix: 0.75, other: 0.4 } as const;

export class EventBudget implements EventMeter {
  size: number = reportEvents.manyRuns;
  spent = 0;

  get left(): number {
    return Math.max(0, this.size - this.spent);
  }

  /** The events that a step other than the search for a fix may use now. */
  get ofStep(): number {
    return this.left * shares.other;
  }

  /** Begins a step. The returned function says how much of its events the step has used: 1 or more means all. */
  beginStep(step: keyof typeof shares = 'other'): () => number {
    const [start, allowed] = [this.spent, this.left * shares[step]];
    return () => (allowed === 0 ? 1 : (this.spent - start) / allowed);
  }
}

/** The budget of a failed run. A world that no runner has checked, such as that of `createLab`, gets a new one. */
export function budgetOf({ meter }: { readonly meter?: EventMeter | undefined }): EventBudget {
  return meter instanceof EventBudget ? meter : new EventBudget();
}
