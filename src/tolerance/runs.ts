// The runs of a search. The command, its processes and the workers of a queue all do them from the same plain data.

import { type Job, type QueueResults, runEach } from '../jobs/job.ts';
import { minute } from '../model/duration.ts';
import { checkSubject, type Subject } from '../run/check-test.ts';
import { WorkloadFiles } from '../run/workload-files.ts';
import { fromSchedule } from '../session/faults/injector.ts';
import { type FaultSchedule, parseSchedule } from '../session/faults/schedule.ts';
import type { Session } from '../session/session.ts';
import { assert } from '../sim/assert.ts';
import { type Failure, isOutcome, type Outcome, outcomeOf } from '../sweep/outcome.ts';
import { type Baseline, runBaseline } from './baseline.ts';
import { readRunName } from './plan.ts';
import { openSource, type SourceSpec } from './source.ts';

export type SearchSpec = SourceSpec & {
  /** The properties besides the file's own. */
  readonly added: readonly string[];
};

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

  async run(name: string): Promise<Outcome> {
    const { seed, faults } = readRunName(name);
    const schedule = parseSchedule('the faults of a run', faults);
    const [subject, rest] = fromLatestStart(this.subject, schedule, await this.baseline(seed));
    // At some moments the workload itself has a machine off, which is then as good as lost.
    const checked = await checkSubject(subject, { seed, faults: fromSchedule(rest, { mayMiss: true }) });
    const outcome = outcomeOf(name, checked);
    const missed = missedDrain(schedule, checked.run.session);
    if (missed === undefined) return outcome;
    const properties = outcome.properties.map((each) =>
      each.verdict === 'held' ? { ...each, ...missed } : each,
    );
    return { ...outcome, properties };
  }
}

/** The same test from the fork of the baseline, if it has one. */
function fromLatestStart(
  subject: Subject,
  schedule: FaultSchedule,
  { fork, start, checked }: Baseline,
): readonly [Subject, FaultSchedule] {
  if (fork !== undefined) {
    const faults = schedule.faults.map((fault) => ({ ...fault, start: fault.start - start }));
    return [{ ...subject, workload: fork, properties: [] }, { faults }];
  }
  const limit = checked.run.workloadEnd + patience;
  return [{ ...subject, isOverdue: ({ swarm }) => swarm.world.now > limit }, schedule];
}

/** A crash or an isolation always takes effect. A drain is a call to the leader, which may be lost. */
function missedDrain({ faults }: FaultSchedule, { swarm }: Session): Failure | undefined {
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
}: Job<SearchSpec>): Promise<readonly Outcome[]> {
  const key = JSON.stringify([spec, data]);
  if (latest?.key !== key) {
    const files = new WorkloadFiles(data);
    latest = { key, files, runner: new Runner(openSource(spec, files, true).subject(spec.added)) };
  }
  const { files, runner } = latest;
  return await runEach(runs, files, (name) => runner.run(name));
}

export const searchResults: QueueResults<Outcome> = {
  read: (text) =>
    text.split('\n').map((line) => {
      const data: unknown = JSON.parse(line);
      assert(isOutcome(data), 'a worker returns outcomes');
      return data;
    }),
  remedy: () => 'run the search again',
};
