// Groups the failed runs of a Docker client's test into findings, one for each way in which the client fails.

import type { PropertyFailure } from '../../lab/properties/failure.ts';
import type { CheckedRun } from '../../tools/run/check-test.ts';
import type { RunOutcome } from '../../tools/sweep/outcome.ts';

/** The outcome of one run. It is a line of the `--json` output, so the keys are fixed. */
export interface ClientOutcome extends RunOutcome {
  readonly seed: string;
  readonly passed: boolean;
  /** The faults that were injected, as `--faults` takes them. */
  readonly schedule: string;
  /** Notes on behaviour that did not count as a failure, such as an exit code that the user allows. */
  readonly remarks: readonly string[];
  /** Only for a run that failed: its first failure, and the lines of its report. */
  readonly broken?: PropertyFailure;
  readonly requests?: readonly string[] | undefined;
  readonly output?: readonly string[] | undefined;
}

/** The first run that has failed in one way. */
export interface Finding {
  readonly outcome: ClientOutcome;
  readonly failure: PropertyFailure;
  readonly checked: CheckedRun;
  /** The number of that run, from 1. */
  readonly position: number;
  /** The names of the later runs that have failed in that way. */
  readonly others: readonly string[];
}

type FailedRun = Omit<Finding, 'others'>;

export class Findings {
  /** By `failureSignature`. Later runs with the same signature are not kept, because each run holds its whole world. */
  readonly #firstRuns = new Map<string, FailedRun>();
  /** The signature of each failed run, by the run's name. */
  readonly #signatures = new Map<string, string>();

  /** Records a failed run. Runs may end in any order, so the lowest position decides which one is the first. */
  add(run: FailedRun): void {
    const signature = failureSignature(run.checked);
    this.#signatures.set(run.outcome.run, signature);
    const known = this.#firstRuns.get(signature);
    if (known === undefined || run.position < known.position) this.#firstRuns.set(signature, run);
  }

  isFirst(outcome: ClientOutcome): boolean {
    return [...this.#firstRuns.values()].some((first) => first.outcome === outcome);
  }

  /** The findings of these runs, earliest first. */
  among(failed: readonly ClientOutcome[]): readonly Finding[] {
    const findings: Finding[] = [];
    for (const [signature, first] of this.#firstRuns) {
      if (!failed.includes(first.outcome)) continue;
      const others = failed
        .filter((other) => other !== first.outcome && this.#signatures.get(other.run) === signature)
        .map(({ run }) => run);
      findings.push({ ...first, others });
    }
    return findings.sort((a, b) => a.position - b.position);
  }
}

/** Equal for runs that fail in the same way: they break the same property, and the client stops at the same place. */
export function failureSignature({ broken, run: { failure } }: CheckedRun): string {
  // Identify an exception by its source line, because its message may contain IDs that differ from run to run.
  const hasThrown = failure?.cause !== undefined;
  const clientFailure = hasThrown ? failure.location : (failure?.check ?? failure?.message);
  return [broken?.property, broken?.location, clientFailure].join('\n');
}
