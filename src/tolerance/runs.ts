// The runs of a search. The command, its processes and the workers of a queue all do them from the same plain data.

import { isRecord } from '../base/validate.ts';
import { type Job, type QueueResults, runEach } from '../campaign/job.ts';
import type { Subject } from '../campaign/random-run.ts';
import { minute } from '../model/duration.ts';
import { WorkloadFiles } from '../run/workload-files.ts';
import { fromSchedule } from '../session/faults/injector.ts';
import { type FaultSchedule, parseSchedule } from '../session/faults/schedule.ts';
import type { Session } from '../session/session.ts';
import { assert } from '../sim/assert.ts';
import { type Baseline, runBaseline } from './baseline.ts';
import { readRunName } from './plan.ts';
import { openSource, type SourceSpec } from './source.ts';
import { judgeRun, type Verdict } from './verdicts.ts';

export type SearchSpec = SourceSpec & {
  /** The properties besides the file's own. */
  readonly added: readonly string[];
  /** The properties that get a verdict. */
  readonly judged: readonly string[];
};

export interface RunOutcome {
  /** Its name. */
  readonly run: string;
  /** One for each judged property. */
  readonly verdicts: readonly Verdict[];
  readonly workloadFailure?: string;
  /** The run is void: it asked for a file that its job did not have. */
  readonly lackedFiles?: true;
}

/** A workload is abandoned once it has taken this much longer than without faults. */
const patience = 10 * minute;

export class Runner {
  readonly subject: Subject;
  readonly #baselines = new Map<string, Promise<Baseline>>();

  constructor(subject: Subject) {
    this.subject = subject;
  }

  /** @throws ScenarioFailure as `runBaseline` */
  baseline(seed: string): Promise<Baseline> {
    const baseline = this.#baselines.get(seed) ?? runBaseline(this.subject, seed);
    this.#baselines.set(seed, baseline);
    return baseline;
  }

  /** @param judged the properties that get a verdict */
  async run(name: string, judged: readonly string[]): Promise<RunOutcome> {
    const { seed, faults } = readRunName(name);
    const schedule = parseSchedule('the faults of a run', faults);
    const [subject, rest] = fromLatestStart(this.subject, schedule, await this.baseline(seed));
    const { checked, verdictOf, workloadFailure } = await judgeRun(subject, {
      seed,
      faults: fromSchedule(rest),
    });
    const missed = missedDrain(schedule, checked.run.session);
    const verdicts = judged.map(verdictOf).map((each) => (each.verdict === 'held' && missed) || each);
    return { run: name, verdicts, ...(workloadFailure !== undefined && { workloadFailure }) };
  }
}

/** The same test from the fork of the baseline, if it has one. */
function fromLatestStart(
  subject: Subject,
  schedule: FaultSchedule,
  { fork, start, judged }: Baseline,
): readonly [Subject, FaultSchedule] {
  if (fork !== undefined) {
    const faults = schedule.faults.map((fault) => ({ ...fault, start: fault.start - start }));
    return [{ ...subject, workload: fork, properties: [] }, { faults }];
  }
  const limit = judged.checked.run.workloadEnd + patience;
  return [{ ...subject, isOverdue: ({ swarm }) => swarm.world.now > limit }, schedule];
}

/** A crash or an isolation always takes effect. A drain is a call to the leader, which may be lost. */
function missedDrain({ faults }: FaultSchedule, { swarm }: Session): Verdict | undefined {
  const drained = faults.flatMap(({ kind, targets }) => (kind === 'drain' ? targets : []));
  const nodes = swarm.state()?.list('node') ?? [];
  const missed = drained.find(
    (name) =>
      !nodes.some(({ description, spec }) => description?.hostname === name && spec.availability === 'drain'),
  );
  if (missed === undefined) return undefined;
  return { verdict: 'not tested', at: swarm.world.now, cause: `the drain of ${missed} did not take effect` };
}

/** The runner of the latest job. A process gets many jobs of one search, and keeps its baselines between them. */
let latest: { readonly key: string; readonly files: WorkloadFiles; readonly runner: Runner } | undefined;

/** Runs a job away from the folder of its workload. */
export async function runSearchJob({
  spec,
  files: data,
  runs,
}: Job<SearchSpec>): Promise<readonly RunOutcome[]> {
  const key = JSON.stringify([spec, data]);
  if (latest?.key !== key) {
    const files = new WorkloadFiles(data);
    latest = { key, files, runner: new Runner(openSource(spec, files, true).subject(spec.added)) };
  }
  const { files, runner } = latest;
  return await runEach(runs, files, (name) => runner.run(name, spec.judged));
}

function isRunOutcome(data: unknown): data is RunOutcome {
  return (
    isRecord(data) &&
    typeof data.run === 'string' &&
    Array.isArray(data.verdicts) &&
    data.verdicts.every(isVerdict)
  );
}

function isVerdict(data: unknown): boolean {
  if (!isRecord(data)) return false;
  if (data.verdict === 'held') return typeof data.recovery === 'number';
  return (data.verdict === 'violated' || data.verdict === 'not tested') && typeof data.cause === 'string';
}

export const searchResults: QueueResults<RunOutcome> = {
  read: (text) =>
    text.split('\n').map((line) => {
      const data: unknown = JSON.parse(line);
      assert(isRunOutcome(data), 'a worker returns outcomes');
      return data;
    }),
  remedy: () => 'run the search again',
};
