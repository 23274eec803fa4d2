// The text and file tools of the shell: `grep`, `sed`, `awk`, `jq`, `cp` and others. They take no virtual time.

import { environmentLines, joinLines } from '../../../simulation/text/text.ts';
import { until } from '../processes.ts';
import type { Call, ShellProgram } from '../shell.ts';
import { archiveTools } from './archives.ts';
import { awkTools } from './awk/awk.ts';
import { binaryTools } from './binary.ts';
import { fileChangingTools } from './change-files.ts';
import { date } from './date.ts';
import { cmp, diff } from './diff.ts';
import { fieldTools } from './fields.ts';
import { find } from './find.ts';
import { grepTools } from './grep.ts';
import { dd, tail } from './head-tail.ts';
import { fileInspectingTools } from './inspect-files.ts';
import { jq } from './jq/jq.ts';
import { lineTools } from './lines.ts';
import { expr, seq } from './numbers.ts';
import { sed } from './sed/sed.ts';
import { sort } from './sort.ts';
import { instantTool, type Tool } from './tool.ts';
import { yq } from './yq/yq.ts';

const printenv = instantTool('printenv', { options: '', errorStatus: 2 }, (call) => {
  const lines = environmentLines(call.env, call.operands);
  if (lines.length < call.operands.length) call.status = 1;
  return joinLines(lines);
});

const tools: readonly Tool[] = [
  ...[
    archiveTools,
    awkTools,
    binaryTools,
    fieldTools,
    fileChangingTools,
    fileInspectingTools,
    grepTools,
    lineTools,
  ].flat(),
  ...[cmp, date, dd, diff, expr, find, jq, printenv, sed, seq, sort, tail, yq],
];

/**
 * A tool exits only when no other process can run, one tool at a time. This decides the order in which
 * concurrent jobs reach the swarm within one microsecond, so the digests of runs depend on it.
 */
export class Tools {
  /** The tools that have finished and are waiting to exit, oldest first. */
  readonly #waiting = new Set<Call>();
  readonly programs: readonly Tool[] = tools.map(([name, program]) => [name, this.#exitingLast(program)]);

  #exitingLast(program: ShellProgram): ShellProgram {
    const waiting = this.#waiting;
    return function* (call) {
      const status = yield* program(call);
      waiting.add(call);
      yield until(() => !waiting.has(call));
      return status;
    };
  }

  get isWaiting(): boolean {
    return this.#waiting.size > 0;
  }

  /** Lets the tool that has waited longest exit. */
  runNext(): void {
    const [oldest] = this.#waiting;
    if (oldest !== undefined) this.#waiting.delete(oldest);
  }
}
