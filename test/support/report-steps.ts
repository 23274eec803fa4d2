// A report takes up to a million events to find a fix, and dozens of runs for its odds. So a test leaves out the steps
// that it is not about.

import { type ReportStep, type StepOptions, skippedSteps } from '../../src/tools/run/report-steps.ts';

export type { ReportStep };

/** The option for a command or a function of the library, with which a report has only these costly steps. */
export function withSteps(...kept: readonly ReportStep[]): StepOptions {
  return { [skippedSteps]: (['fix', 'odds'] as const).filter((step) => !kept.includes(step)) };
}
