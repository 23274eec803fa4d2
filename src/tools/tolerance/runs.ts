// The runs of a search. The command, its processes and the workers of a queue all do them from the same plain data.

import { type FaultSource, fromSchedule } from '../../lab/session/faults/injector.ts';
import { type FaultSchedule, parseSchedule, scheduleText } from '../../lab/session/faults/schedule.ts';
import type { Session } from '../../lab/session/session.ts';
import { type Hit, watchHits } from '../../simulation/faults/hits.ts';
import { minute } from '../../simulation/model/duration.ts';
import { assert } from '../../simulation/sim/assert.ts';
import { type Job, type QueueResults, runEach } from '../jobs/job.ts';
import { openSource, type SourceSpec } from '../project/source.ts';
import { type CheckedRun, type CheckOptions, checkSubject, type Subject } from '../run/check-test.ts';
import { WorkloadFiles } from '../run/workload-files.ts';
import { type Failure, isOutcome, outcomeOf, type RunOutcome } from '../sweep/outcome.ts';
import { readRunName, runName } from '../sweep/run-name.ts';
import { type Baseline, runBaseline } from './baseline.ts';
import { Forks, forkOf } from './fork.ts';
import { joinRaceOf } from './slow-side.ts';
import { playStep, readSteps, settle, stepsText } from './steps.ts';

export type SearchSpec = SourceSpec & {
  /** The properties besides the file's own. */
  readonly added: readonly string[];
};

/** A workload is abandoned once it has taken this much longer than without faults. */
const patience = 10 * minute;

export class Runner {
  readonly subject: Subject;
  readonly #baselines = new Map<string, Promise<Baseline>>();
  /** By the name of the run that has come that far. */
  readonly #forks = new Forks();

  constructor(subject: Subject) {
    // Every property gets its verdict, and the end of a run repairs no fault.
    this.subject = { ...subject, keepsGoing: true, skipsRepair: true };
  }

  /** @throws ScenarioFailure as `runBaseline` */
  async baseline(seed: string): Promise<Baseline> {
    const baseline = this.#baselines.get(seed) ?? runBaseline(this.subject, seed);
    this.#baselines.set(seed, baseline);
    const { fork } = await baseline;
    if (fork !== undefined) this.#forks.set(forkName(seed, []), fork);
    return await baseline;
  }

  async run(name: string): Promise<RunOutcome> {
    const { seed, faults } = readRunName(name);
    const steps = readSteps(faults);
    const drained = new Set<string>();
    const onHit = ({ kind, hosts }: Hit): void => {
      for (const host of kind === 'drain' ? hosts : []) drained.add(host);
    };
    const onSession = (session: Session): void => {
      watchHits(session.swarm, onHit);
      session.onWorldReplaced(() => watchHits(session.swarm, onHit));
    };
    const checked = await (steps === undefined
      ? this.runTimed(seed, faults, { onSession })
      : this.runSteps(seed, steps, { onSession }));
    const { session } = checked.run;
    const outcome = {
      ...outcomeOf(name, checked),
      ...joinRaceOf(session),
      ...(steps && { schedule: scheduleText(session.faults.schedule) }),
    };
    const missed = missedDrain(
      parseSchedule('the faults of a run', steps?.at(-1) ?? faults),
      session,
      drained,
    );
    if (missed === undefined) return outcome;
    const properties = outcome.properties.map((each) =>
      each.verdict === 'held' ? { ...each, ...missed } : each,
    );
    return { ...outcome, properties };
  }

  /** At some moments the workload itself has a machine off, which is then as good as lost. */
  async runTimed(seed: string, faults: string, options?: CheckOptions): Promise<CheckedRun> {
    const limit = (await this.baseline(seed)).checked.run.workloadEnd + patience;
    return await checkSubject(
      { ...this.subject, isOverdue: ({ swarm }) => swarm.world.now > limit },
      { seed, faults: fromSchedule(parseSchedule('the faults of a run', faults), { mayMiss: true }) },
      options,
    );
  }

  /** Starts from the latest fork on its way, and leaves one before each further step. */
  runSteps(seed: string, steps: readonly string[], options?: CheckOptions): Promise<CheckedRun> {
    const forks = this.#forks;
    const names = steps.map((_, i) => forkName(seed, steps.slice(0, i)));
    const done = names.findLastIndex((name) => forks.get(name) !== undefined);
    const workload = forks.get(names[done] ?? '');
    const faults: FaultSource = function* (_, session) {
      for (const [i, step] of steps.entries()) {
        if (i < done) continue;
        if (i > done) {
          yield* settle(session);
          const fork = forkOf(session);
          if (fork !== undefined) forks.set(names[i] ?? '', fork);
        }
        yield* playStep(session, step);
      }
    };
    return checkSubject(
      { ...this.subject, ...(workload && { workload, properties: [] }) },
      { seed, faults },
      options,
    );
  }
}

function forkName(seed: string, steps: readonly string[]): string {
  return runName({ seed, faults: stepsText(steps) });
}

/**
 * Most faults always take effect. A drain is a call to the leader, which may be lost.
 * @param drained the nodes that the run has drained, although they may be active again
 */
function missedDrain(
  { faults }: FaultSchedule,
  session: Session,
  drained: ReadonlySet<string>,
): Failure | undefined {
  const nodes = session.swarm.state()?.list('node') ?? [];
  const isDrained = (name: string): boolean =>
    drained.has(name) ||
    nodes.some(({ description, spec }) => description?.hostname === name && spec.availability === 'drain') ||
    session.faults.schedule.faults.some(
      ({ targets, duration }) => duration !== undefined && targets.includes(name),
    );
  const missed = faults
    .flatMap(({ kind, targets }) => (kind === 'drain' ? targets : []))
    .find((name) => !isDrained(name));
  if (missed === undefined) return undefined;
  const at = session.swarm.world.now;
  return { verdict: 'not tested', at, cause: `the drain of ${missed} did not take effect` };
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
  return await runEach(runs, files, (name) => runner.run(name));
}

export const searchResults: QueueResults<RunOutcome> = {
  read: (text) =>
    text.split('\n').map((line) => {
      const data: unknown = JSON.parse(line);
      assert(isOutcome(data), 'a worker returns outcomes');
      return data;
    }),
  remedy: () => 'run the search again',
};
