// The strategy of the stack check: each trial once, and then the losses that rolling reboots have made worse.

import { ContainerTracker } from '../../../lab/observe/running.ts';
import type { Property } from '../../../lab/properties/conditions/condition.ts';
import type { Session } from '../../../lab/session/session.ts';
import { assert } from '../../../simulation/sim/assert.ts';
import type { StackService } from '../../project/services/services.ts';
import { checkSubject } from '../../run/check-test.ts';
import { outcomeOf, type RunOutcome } from '../../sweep/outcome.ts';
import type { Strategy } from '../../sweep/sweep.ts';
import { lostAfterwards, rebooted, type Topology, type Trial } from './trials.ts';
import { type TrialBase, type TrialRecord, trialWorkload } from './workload.ts';

export interface TrialResult extends RunOutcome {
  readonly trial: Trial;
  readonly observed: TrialRecord;
}

export interface TrialPlan {
  readonly base: TrialBase;
  readonly trials: readonly Trial[];
  /** The user's own. */
  readonly properties: readonly Property[];
  /** The machines to reboot in turn. Absent if that is not tried. */
  readonly reboots: Topology | undefined;
  readonly onTrial: (trial: Trial) => void;
}

export class EveryTrial implements Strategy<TrialResult> {
  readonly #plan: TrialPlan;
  readonly #trials = new Map<string, Trial>();
  /** The swarm after the rolling reboots. */
  #rebooted: Session | undefined;
  readonly laterRuns = [() => this.#lossesAfterReboots()];

  constructor(plan: TrialPlan) {
    this.#plan = plan;
  }

  runs(): Iterable<string> {
    const { trials, reboots } = this.#plan;
    return this.#named([...trials, ...(reboots && this.#spread.length > 0 ? [rebooted(reboots)] : [])]);
  }

  async run(name: string): Promise<TrialResult> {
    const trial = this.#trials.get(name);
    assert(trial !== undefined, 'a sweep runs what its strategy has named');
    const { base, properties, onTrial } = this.#plan;
    onTrial(trial);
    let observed: TrialRecord | undefined;
    const from = { ...base, session: this.#rebooted ?? base.session };
    const workload = trialWorkload(trial, from, trial.group === 'rebooted' ? [] : properties, (record) => {
      observed = record;
    });
    const checked = await checkSubject(
      { workload, keepsGoing: true },
      { seed: base.session.beginning.seed },
      { hasStory: false },
    );
    if (observed === undefined || checked.run.error !== undefined) throw checked.run.error;
    if (trial.isPreparation) this.#rebooted = checked.run.session;
    return { ...outcomeOf(name, checked), trial, observed };
  }

  #named(trials: readonly Trial[]): readonly string[] {
    return trials.map((trial) => {
      const name = `${this.#trials.size + 1}: ${trial.name}`;
      this.#trials.set(name, trial);
      return name;
    });
  }

  /** The services whose replicas share their requests on several machines. */
  get #spread(): readonly StackService[] {
    return this.#plan.base.services.filter(
      ({ spec, hosts, probe }) =>
        spec.mode.kind === 'replicated' && probe !== undefined && new Set(hosts).size > 1,
    );
  }

  /** Of each machine that now has all replicas of such a service. */
  #lossesAfterReboots(): readonly string[] {
    const { reboots } = this.#plan;
    if (this.#rebooted === undefined || reboots === undefined) return [];
    const running = ContainerTracker.of(this.#rebooted.swarm);
    const together = this.#spread.flatMap(({ fullName }) => {
      const hosts = new Set(running.list(fullName).map(({ machine }) => machine));
      return hosts.size === 1 ? [...hosts] : [];
    });
    return this.#named([...new Set(together)].map((machine) => lostAfterwards(machine, reboots)));
  }
}
