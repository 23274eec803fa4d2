// The messages between the page and the worker that runs one stack check. The check runs "trials",
// each of which simulates one failure. Its "grid" shows how each address and service fares in each failure.

import type { Language } from '../../lab/base/language.ts';
import type { Change } from '../../lab/fixes/change.ts';
import type { Severity } from '../../tools/project/load/finding-records.ts';
import type { NodeLabel } from '../../tools/project/load/stack-file.ts';
import type { UnsetVariable } from '../../tools/project/load/variables.ts';
import type { Row, Table } from '../../tools/report/report.ts';
import type { Grid } from '../../tools/stack-check/grid/grid.ts';
import type { Replay } from '../../tools/stack-check/grid/replay.ts';
import type { Section } from '../../tools/stack-check/report/content.ts';
import type { Question } from '../../tools/stack-check/report/questions.ts';
import type { Verdict } from '../../tools/sweep/evidence.ts';
import type { UserFile } from './protocol.ts';

/** The name of that worker. It receives a `CheckOrder` and sends `CheckProgress`. */
export const checkerName = 'checker';

/** The input of a check, equivalent to running `swarmlab check PATH` in a folder. */
export interface CheckRequest {
  /** The name of the folder. */
  readonly folder: string;
  /** Each name is a path below the folder. */
  readonly files: readonly UserFile[];
  /** A stack file, `swarmlab.yml`, or `.`. */
  readonly path: string;
  /** The name of the stack, if `path` is a stack file. Default: from the name of the file. */
  readonly name?: string;
  /** The environment, by name. */
  readonly variables?: Readonly<Record<string, string>>;
}

/** The message that starts a check. */
export interface CheckOrder extends CheckRequest {
  /** The language of the findings. */
  readonly language: Language;
  /** The user's answers to the check's questions. They are written to `swarmlab.yml` before the check. */
  readonly answers?: readonly Change[];
  /** The labels that the commands of the applied fixes add. */
  readonly labels?: readonly NodeLabel[];
}

export type CheckProgress =
  /** `swarmlab.yml` with the answers. */
  | { readonly kind: 'settings'; readonly file: UserFile }
  /** The stacks that were found in the folder, as lines of YAML. */
  | { readonly kind: 'choice'; readonly lines: readonly string[] }
  /** `part` is the share of the trials that have ended. */
  | { readonly kind: 'trials'; readonly grid: Grid; readonly part: number }
  /** The trials have ended. The report has no fixes yet, because the search for them has just begun. */
  | { readonly kind: 'findings'; readonly grid: Grid; readonly report: CheckReport }
  | { readonly kind: 'done'; readonly report: CheckReport }
  | { readonly kind: 'failed'; readonly reason: string; readonly unset?: readonly UnsetVariable[] };

export interface CheckReport {
  readonly verdict: Verdict;
  readonly headline: readonly [verdict: string, summary: string];
  /** The table of addresses, as in the short level of the report. */
  readonly addresses: Table;
  readonly form: CheckForm;
  readonly findings: readonly ReportedFinding[];
  /** The caveats and notes. */
  readonly sections: readonly Section[];
  /** The fixes of all findings. */
  readonly fix?: FileFix;
}

/** The form in which the user corrects what the check has assumed. */
export interface CheckForm {
  readonly managers: number;
  readonly workers: number;
  /** The name of the stack. Absent for a whole project, whose settings name its stacks. */
  readonly name?: string;
  /** In the order of their numbers. */
  readonly questions: readonly Pick<Question, 'topic' | 'text' | 'answers'>[];
  readonly unset: readonly UnsetVariable[];
}

export interface ReportedFinding {
  readonly name: string;
  readonly severity: Severity;
  /** The symptom, such as `db starts without its data`. */
  readonly breaks: string;
  /** The details, as labelled rows of text. */
  readonly rows: readonly Row[];
  readonly replay?: Replay;
  readonly fix?: FileFix;
}

export interface FileFix {
  /** The files that the fix changes, with their new content. */
  readonly files: readonly UserFile[];
  readonly diff: string;
  /** The commands that a swarm needs before the files are deployed. */
  readonly commands: readonly string[];
  /** The labels that those commands add, each on the simulated machine with the data. A stored fix may lack them. */
  readonly labels?: readonly NodeLabel[];
}
