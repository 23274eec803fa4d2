// The messages between the page and the worker that runs one stack check.

import type { Language } from '../../lab/base/language.ts';
import type { Brief, Row } from '../../tools/brief/brief.ts';
import type { Severity } from '../../tools/project/load/finding-names.ts';
import type { Grid } from '../../tools/stack-check/grid/grid.ts';
import type { Replay } from '../../tools/stack-check/grid/replay.ts';
import type { Section } from '../../tools/stack-check/report/content.ts';
import type { Verdict } from '../../tools/sweep/judge.ts';
import type { UserFile } from './protocol.ts';

/** The name of that worker. It receives a `CheckOrder` and sends `CheckProgress`. */
export const checkerName = 'checker';

/** What `swarmlab check PATH` gets in a folder. */
export interface CheckRequest {
  /** The name of the folder. */
  readonly folder: string;
  /** Each name is a path below the folder. */
  readonly files: readonly UserFile[];
  /** A stack file, `swarmlab.yml`, or `.`. */
  readonly path: string;
}

export interface CheckOrder extends CheckRequest {
  /** That of the findings. */
  readonly language: Language;
}

export type CheckProgress =
  /** The stacks that were found in the folder, as lines of YAML. */
  | { readonly kind: 'choice'; readonly lines: readonly string[] }
  /** `part` is the share of the trials that have ended. */
  | { readonly kind: 'trials'; readonly grid: Grid; readonly part: number }
  /** The search for fixes has begun. */
  | { readonly kind: 'findings'; readonly grid: Grid; readonly report: CheckReport }
  | { readonly kind: 'done'; readonly report: CheckReport }
  | { readonly kind: 'failed'; readonly reason: string };

export interface CheckReport {
  readonly verdict: Verdict;
  readonly headline: readonly [verdict: string, summary: string];
  /** What the command prints first. */
  readonly brief: Brief;
  readonly findings: readonly ReportedFinding[];
  /** The caveats and notes. */
  readonly sections: readonly Section[];
  /** The fixes of all findings. */
  readonly fix?: FileFix;
}

export interface ReportedFinding {
  readonly name: string;
  readonly severity: Severity;
  readonly breaks: string;
  readonly rows: readonly Row[];
  readonly replay?: Replay;
  readonly fix?: FileFix;
}

export interface FileFix {
  /** Those that it changes. */
  readonly files: readonly UserFile[];
  readonly diff: string;
  /** What a real swarm needs besides. The simulated one is generated to fit the files. */
  readonly commands: readonly string[];
}
