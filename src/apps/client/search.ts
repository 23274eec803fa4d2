// Plans and makes the runs that test a Docker client. A first run without faults records the client's
// requests. Then there is one run for each fault at each request that places.ts chooses.

import { asUsageError, ScenarioFailure } from '../../lab/base/failure.ts';
import { count, listOf } from '../../lab/base/wording.ts';
import type { SeenRequest } from '../../lab/session/faults/client-requests.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { emptySchedule, type FaultSchedule, scheduleText } from '../../lab/session/faults/schedule.ts';
import type { ClusterRequest } from '../../lab/setup/cluster.ts';
import { layoutOf } from '../../lab/setup/layout.ts';
import { usualName } from '../../simulation/faults/kinds.ts';
import { assert } from '../../simulation/sim/assert.ts';
import { type CheckedRun, checkDefinition } from '../../tools/run/check-test.ts';
import { failedCommandText, firstUnexplained } from '../../tools/run/failed-commands.ts';
import { checkTargets } from '../../tools/search/fault-targets.ts';
import { tryHarmfulSides } from '../../tools/search/harmful-sides.ts';
import type { Gap } from '../../tools/sweep/gaps.ts';
import { type Judgement, judge } from '../../tools/sweep/judge.ts';
import { outcomeOf, type RunOutcome } from '../../tools/sweep/outcome.ts';
import type { Strategy } from '../../tools/sweep/sweep.ts';
import { type ClientOutcome, type Finding, Findings, failureSignature } from './findings.ts';
import { faultsAt, isPing, isWrite, placesAmong } from './places.ts';
import { type ClientTest, runClientUnderFaults } from './random-run.ts';
import { noRequest, requireTestable } from './untestable.ts';

interface PlannedRun {
  readonly seed: string;
  /** Absent for random faults. */
  readonly schedule?: FaultSchedule;
  /** The request of the first run at which its fault is aimed. */
  readonly request?: SeenRequest;
}

export interface SearchResult extends Judgement<ClientOutcome> {
  readonly findings: readonly Finding[];
  /** The requests of the run without faults. Undefined if the schedule was given. */
  readonly requests: { readonly sent: number; readonly writes: number; readonly tried: number } | undefined;
}

export class ClientSearch implements Strategy<ClientOutcome> {
  readonly #test: ClientTest;
  /** By the name of the run, in the order of the runs. */
  readonly #planned = new Map<string, PlannedRun>();
  readonly #findings = new Findings();
  /** The runs in which nothing was injected. */
  readonly #withoutFault = new Set<string>();
  /** The first run is made alone, because it shows whether the client talks to the simulator at all. */
  #first: { readonly name: string; readonly checked: CheckedRun } | undefined;

  private constructor(test: ClientTest) {
    this.#test = test;
  }

  /**
   * Makes the run without faults. If that fails, it is the only one.
   * @param randomSeeds each adds a run under random faults
   * @throws ScenarioFailure if the setup fails, or the client sends no request
   */
  static async atEveryRequest(test: ClientTest, randomSeeds: readonly string[] = []): Promise<ClientSearch> {
    const { subject, seed, faults, isPaced } = test;
    const search = new ClientSearch(test);
    const baseline = await search.#check({ seed, schedule: emptySchedule });
    const { run, broken } = baseline;
    search.#first = { name: baselineName, checked: baseline };
    search.#planned.set(baselineName, { seed, schedule: emptySchedule });
    if (broken !== undefined) return search;
    const { seen } = run.session.faults.requests;
    if (seen.every(isPing)) throw noRequest();
    const layout = layoutOf(run.session.swarm);
    asUsageError(() => checkTargets(layout, faults));
    const aimed = faultsAt(seen, layout, faults, isPaced, subject.workload.isRestartable);
    for (const { schedule, request } of aimed)
      search.#planned.set(scheduleText(schedule, usualName), { seed, schedule, request });
    for (const each of randomSeeds) search.#planned.set(`random faults of seed ${each}`, { seed: each });
    return search;
  }

  /**
   * Only runs a schedule, once for each seed. If the first run fails before any request, it is the only one.
   * @throws as `atEveryRequest`
   */
  static async underSchedule(
    test: ClientTest,
    schedule: FaultSchedule,
    seeds: readonly string[],
  ): Promise<ClientSearch> {
    const search = new ClientSearch(test);
    for (const seed of seeds) {
      const name = `seed ${seed}`;
      search.#planned.set(name, { seed, schedule });
      search.#first ??= { name, checked: await search.#check({ seed, schedule }) };
      if (search.#first.checked.run.session.faults.requests.seen.length === 0) break;
    }
    return search;
  }

  runs(): readonly string[] {
    return [...this.#planned.keys()];
  }

  async run(name: string): Promise<ClientOutcome> {
    const planned = this.#planned.get(name);
    assert(planned !== undefined, `the run "${name}" was planned`);
    const checked = name === this.#first?.name ? this.#first.checked : await this.#check(planned);
    const { broken, run } = checked;
    const outcome = {
      seed: planned.seed,
      passed: broken === undefined,
      remarks: run.remarks,
      schedule: scheduleText(run.session.faults.schedule, usualName),
      ...outcomeOf(name, checked),
      ...(broken && { broken, requests: run.requests, output: run.output }),
    };
    if (!run.session.faults.hasInjected) this.#withoutFault.add(name);
    if (broken !== undefined)
      this.#findings.add({ outcome, failure: broken, checked, position: this.runs().indexOf(name) + 1 });
    return outcome;
  }

  /** Whether no earlier run has failed in the same way. Ask when all earlier runs have ended. */
  isNewFailure(outcome: ClientOutcome): boolean {
    return this.#findings.isFirst(outcome);
  }

  /** Whether a rerun of the finding gives another result. A timeout is not rerun: it would take too long. */
  async isFlaky({ outcome: { seed }, checked }: Finding): Promise<boolean> {
    if (checked.run.failure?.hasTimedOut) return false;
    const again = await this.#check({ seed, schedule: checked.run.session.faults.schedule });
    return failureSignature(again) !== failureSignature(checked);
  }

  /** @param problems why runs are missing */
  result(outcomes: readonly ClientOutcome[], problems: readonly Gap[] = []): SearchResult {
    const planned = [...this.#planned.values()];
    const isUnderFaults = planned.some(({ schedule }) => schedule === undefined || hasFaults(schedule));
    // If a targeted write is not sent again, the search is incomplete. A missed read is only a note, because
    // the number of polls varies.
    const missedWrites = missedFaults(this.#missed(outcomes, isWrite), 'not tested: ');
    const missedReads = missedFaults(this.#missed(outcomes, (request) => !isWrite(request)));
    const judgement = judge(
      { runs: this.runs(), isUnderFaults, problems: [...problems, ...missedWrites] },
      outcomes,
    );

    const seen = this.#baselineRequests;
    const tried = new Set(planned.flatMap(({ request }) => request ?? [])).size;
    const untried = tried > 0 && seen !== undefined ? untriedRequests(seen) : [];
    return {
      ...judgement,
      notes: [...judgement.notes, ...untried, ...missedReads],
      findings: this.#findings.among(judgement.failed),
      requests: seen && { sent: seen.length, writes: seen.filter(isWrite).length, tried },
    };
  }

  /** The swarm of the first run, which the setup may have made itself. */
  get cluster(): ClusterRequest | undefined {
    return this.#first?.checked.run.session.beginning.cluster;
  }

  /** Undefined if there was no run without faults. */
  get #baselineRequests(): readonly SeenRequest[] | undefined {
    if (this.#first?.name !== baselineName) return undefined;
    return this.#first.checked.run.session.faults.requests.seen;
  }

  /** The runs that have passed without a fault, although one was aimed at a request of this kind. */
  #missed(
    outcomes: readonly ClientOutcome[],
    isOfKind: (request: SeenRequest) => boolean,
  ): readonly ClientOutcome[] {
    return outcomes.filter(({ run, passed }) => {
      const request = this.#planned.get(run)?.request;
      return passed && this.#withoutFault.has(run) && request !== undefined && isOfKind(request);
    });
  }

  /** @throws ScenarioFailure if a command of the setup fails, or the program cannot be started */
  async #check({ seed, schedule, request }: PlannedRun): Promise<CheckedRun> {
    if (schedule === undefined) return await runClientUnderFaults({ ...this.#test, seed });
    const { subject } = this.#test;
    const faults = fromSchedule(schedule, { mayMiss: request !== undefined });
    const checked = requireTestable(await checkDefinition(subject, { seed, faults }));
    // The run without faults has shown already that the setup works.
    if (request !== undefined) return await tryHarmfulSides(subject, checked);
    const command = await firstUnexplained({ workload: subject.workload, seed, faults }, checked);
    if (command !== undefined) throw new ScenarioFailure(failedCommandText(command));
    if (checked.run.error instanceof ScenarioFailure) throw checked.run.error;
    return checked;
  }
}

const baselineName = 'no fault';

function hasFaults({ faults, requestFaults = [] }: FaultSchedule): boolean {
  return faults.length + requestFaults.length > 0;
}

/** One gap for all the runs whose fault was aimed at a request that did not come again. */
function missedFaults(missed: readonly RunOutcome[], prefix = ''): readonly Gap[] {
  if (missed.length === 0) return [];
  const names = missed.map(({ run }) => JSON.stringify(run));
  const message = `${prefix}${count(missed.length, 'fault')} hit nothing, as when a request does not come again: ${listOf(names, 2)}`;
  return [{ id: 'fault-hit-nothing', subject: 'fault injection', message }];
}

/**
 * What the search has not tested, although all its runs may pass.
 * @param seen the requests of the run without faults
 */
function untriedRequests(seen: readonly SeenRequest[]): readonly Gap[] {
  const { chosen, folded } = placesAmong(seen);
  const subject = 'the requests';
  const gaps: Gap[] = [];
  if (folded.length > 0) {
    const routes = listOf([...new Set(folded.map(({ route }) => route))]);
    const message = `${count(folded.length, 'repeated poll')} (${routes}): of identical reads between two writes, the first two and the last get faults`;
    gaps.push({ id: 'repeated-polls', subject, message });
  }
  if (chosen.every(({ machine, leader }) => machine === leader)) {
    const message = 'a manager that does not lead: every request went to the leader';
    gaps.push({ id: 'only-the-leader', subject, message });
  }
  return gaps;
}
