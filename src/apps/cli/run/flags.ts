// The flags of `swarmlab run`.

import type { Language } from '../../../lab/base/language.ts';
import type { ReplayFlags } from '../../../tools/run/command-line.ts';
import type { StepOptions } from '../../../tools/run/report-steps.ts';
import type { CaveatOptions } from '../../../tools/sweep/review.ts';

export interface RunFlags extends Omit<ReplayFlags, 'seed'>, Pick<CaveatOptions, 'failOn'>, StepOptions {
  /** Default: that of a plan, or else 1. */
  readonly seed?: string | undefined;
  readonly seeds?: readonly string[];
  readonly vary?: readonly string[];
  /** The file to write the trace to. Not with `seeds`. */
  readonly trace?: string;
  /** The subject to explain once the run has ended. Not with `seeds`. */
  readonly explain?: string;
  /** The file to write the plan of the run to. Not with `seeds`. */
  readonly plan?: string;
  /** The file to write the test to, as a script for a real swarm. Not with `seeds`. */
  readonly export?: string;
  /** Also exports the lines that are not known to be safe. */
  readonly allowUnsafe?: boolean;
  /** Prints chapters in place of the story or the output. */
  readonly chapters?: boolean;
  /** The language of chapters. Default: that of the locale. */
  readonly lang?: Language;
  /** Waits for Enter after each chapter. */
  readonly step?: boolean;
  /** Leaves out the checks that held, and the details of the outcome. No flag sets it. */
  readonly isTour?: true;
  /** The file to write the report to. */
  readonly html?: string;
  /** The address of the playground to which the report links. */
  readonly playground?: string;
  /** The file to write the figures of each run to. */
  readonly csv?: string;
  readonly json?: boolean;
  readonly quiet?: boolean;
  readonly verbose?: boolean;
}
