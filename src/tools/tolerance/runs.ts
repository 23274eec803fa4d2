// Executes the runs of a tolerance search. The command, its child processes and the workers of a queue all
// start from the same plain data.

import { type Hit, watchHits } from '../../lab/observe/hits.ts';
import { type FaultSchedule, parseSchedule, scheduleText } from '../../lab/session/faults/schedule.ts';
import type { Session } from '../../lab/session/session.ts';
import type { FaultScope } from '../../lab/setup/layout.ts';
import { minute } from '../../simulation/model/duration.ts';
import { assert } from '../../simulation/sim/assert.ts';
import { type Job, latestOf, type QueueResults, runEach } from '../jobs/job.ts';
import { openSource, type SourceSpec } from '../project/source.ts';
import type { CheckedRun, CheckOptions, TestDefinition } from '../run/check-test.ts';
import type { Case } from '../search/case.ts';
import { racesInReach } from '../search/harmful-sides.ts';
import { CaseRunner } from '../search/runner.ts';
import { type Failure, isOutcome, outcomeOf, type RunOutcome, sidesMember } from '../sweep/outcome.ts';
import { type Baseline, runBaseline } from './baseline.ts';

export type SearchSpec = SourceSpec & {
  /** The properties besides the file's own. */
  readonly added: readonly string[];
  /** Only with the option `by`. */
  readonly scope?: FaultScope;
};

/** A workload is abandoned once it has taken this much longer than without faults. */
const patience = 10 * minute;

export class Runner {
  readonly subject: TestDefinition;
  readonly #baselines = new Map<string, Promise<Baseline>>();
  readonly #cases: CaseRunner;

  constructor(subject: TestDefinition) {
    // Every property gets its verdict, and the end of a run repairs no fault.
    this.subject = { ...subject, keepsGoing: true, skipsRepair: true };
    this.#cases = new CaseRunner(this.subject);
  }

  /** @throws ScenarioFailure as `runBaseline` */
  async baseline(seed: string): Promise<Baseline> {
    const baseline = this.#baselines.get(seed) ?? runBaseline(this.subject, seed);
    this.#baselines.set(seed, baseline);
    const { fork } = await baseline;
    if (fork !== undefined) this.#cases.keep(seed, fork);
    return await baseline;
  }

  async run(chosen: Case): Promise<RunOutcome> {
    const { name, schedule = 'none', steps } = chosen;
    const drained = new Set<string>();
    const onHit = ({ kind, hosts }: Hit): void => {
      for (const host of kind === 'drain' ? hosts : []) drained.add(host);
    };
    const onSession = (session: Session): void => {
      watchHits(session.swarm, onHit);
      session.onWorldReplaced(() => watchHits(session.swarm, onHit));
    };
    const checked = await this.check(chosen, { onSession });
    const { session } = checked.run;
    // The baseline has tried the races that are out of this run's reach.
    const { races: _, ...observed } = outcomeOf(name, checked);
    const outcome = {
      ...observed,
      ...sidesMember(racesInReach(session)),
      ...(steps && { schedule: scheduleText(session.faults.schedule) }),
    };
    const last = steps?.findLast((step) => typeof step === 'string') ?? schedule;
    const missed = missedDrain(parseSchedule('the faults of a run', last), session, drained);
    if (missed === undefined) return outcome;
    const properties = outcome.properties.map((each) =>
      each.verdict === 'held' ? { ...each, ...missed } : each,
    );
    return { ...outcome, properties };
  }

  async check(chosen: Case, options?: CheckOptions): Promise<CheckedRun> {
    if (chosen.schedule === undefined) return await this.#cases.runOnce(chosen, options);
    return await this.#cases.runOnce(chosen, { ...options, ...(await this.deadline(chosen.seed)) });
  }

  /** Abandons a workload that a fault holds up. */
  async deadline(seed: string): Promise<Pick<CheckOptions, 'isOverdue'>> {
    const limit = (await this.baseline(seed)).checked.run.workloadEnd + patience;
    return { isOverdue: ({ swarm }) => swarm.world.now > limit };
  }
}

/**
 * Returns "not tested" if a planned drain did not take effect: it is a call to the leader, which may be lost.
 * A node also counts as drained if it is drained now, or if an injected fault with a duration has hit it.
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

const runnerOfJob = latestOf<SearchSpec, Runner>(
  (spec, files) =>
    new Runner({ ...openSource(spec, files, /* watchdog */ true).subject(spec.added), scope: spec.scope }),
);

/** Executes a job (a batch of runs, with the files that they read) in a child process or a queue worker. */
export async function runSearchJob(job: Job<SearchSpec>): Promise<readonly RunOutcome[]> {
  const { files, runner } = runnerOfJob(job);
  return await runEach(job.cases ?? [], files, (each) => runner.run(each));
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
