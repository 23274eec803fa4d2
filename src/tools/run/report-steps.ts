// The option that leaves costly steps out of a failure's report. swarmlab's own tests pass it, unless they are about
// those steps. Its key is a symbol, so that it is no part of the public options, and is never saved.

export const skippedSteps: unique symbol = Symbol('skippedSteps');

/** `fix`: the search for a fix. `odds`: the runs with other seeds. */
export type ReportStep = 'fix' | 'odds';

export interface StepOptions {
  readonly [skippedSteps]?: readonly ReportStep[] | undefined;
}

/** This option alone, to pass it on. */
export function stepOptionsOf(options: StepOptions): StepOptions {
  return { [skippedSteps]: options[skippedSteps] };
}
