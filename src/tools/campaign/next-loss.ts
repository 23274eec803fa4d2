// Chooses a fault for the obligations that the rounds of a run have left open, and then the hard faults.

import { isOpen, type OpenTarget } from '../../lab/properties/obligations.ts';
import { kindOfObligation, type Obligation, type ObligationKind } from '../../lab/properties/result.ts';
import type { Session } from '../../lab/session/session.ts';
import { type Layout, layoutOf } from '../../lab/setup/layout.ts';
import { canHandOver } from '../../simulation/faults/actions.ts';
import type { FaultKind } from '../../simulation/faults/kinds.ts';
import { isMachineLoss } from '../sweep/obligations.ts';
import { faultsOfEachKind } from './each-kind.ts';
import { type FaultOptions, parseDurationRange } from './fault-options.ts';
import { kindsOf } from './fault-rounds.ts';
import { firstTargets, mayFailTogether } from './fault-targets.ts';
import { type HardFault, hardFaults } from './hard-faults.ts';

export interface Loss {
  readonly kind: FaultKind;
  readonly machines: readonly string[];
  /** The one whose container a kill hits. */
  readonly service?: string | undefined;
  /** What it is to meet; nothing for a hard fault. */
  readonly targets: readonly OpenTarget[];
}

/** The faults that meet each kind of obligation, best first. Those that leave lasting damage come last. */
const faultsFor: readonly (readonly [ObligationKind, readonly FaultKind[]])[] = [
  ['loss', ['crash']],
  ['isolation', ['cut', 'partition', 'one-way']],
  ['move', ['crash', 'drain']],
  ['zone', ['crash']],
  ['together', ['crash']],
  ['engine restart', ['daemon-restart']],
  ['attempts', ['kill', 'restart', 'crash']],
];

/** A fault may fail to meet its obligation, as when the workload turns the machine on again or updates the service. */
const spareTries = 2;

/** Bounds the work in a large swarm. */
const maxChoices = 20;

export class Losses {
  readonly #session: Session;
  readonly #options: FaultOptions;
  /** How many faults each obligation has had. */
  readonly #tries = new Map<Obligation, number>();
  /** As they were when the swarm last had no fault. */
  #known: readonly Loss[];
  /** The keys of the hard faults so far. */
  readonly #tried = new Set<string>();

  readonly #triesEachKind: boolean;

  /** @param triesEachKind for a test without stratified seeds, which would try them */
  constructor(session: Session, options: FaultOptions, triesEachKind: boolean) {
    this.#triesEachKind = triesEachKind;
    this.#session = session;
    this.#options = options;
    this.#known = this.#inReach(true);
  }

  /** Whether an open obligation or a hard fault is in reach. It may be asked before the swarm has recovered. */
  get hasMore(): boolean {
    const losses = [...this.#known, ...this.#inReach(false)];
    const hasOpen = losses.some(({ targets }) => targets.some((each) => this.#isDue(each)));
    return hasOpen || this.#nextHardFault() !== undefined;
  }

  /** The next fault. Call it once the swarm has recovered. */
  take(): Loss | undefined {
    this.#known = this.#inReach(true);
    const [loss] = this.#known;
    if (loss === undefined) return this.#takeHardFault();
    for (const { obligation } of loss.targets)
      this.#tries.set(obligation, (this.#tries.get(obligation) ?? 0) + 1);
    return loss;
  }

  #nextHardFault(): (HardFault & Pick<Loss, 'service'>) | undefined {
    const hard = hardFaults(this.#session, this.#options);
    const ofKinds = this.#triesEachKind ? faultsOfEachKind(this.#session, this.#options) : [];
    return [...hard, ...ofKinds].find(({ key }) => !this.#tried.has(key));
  }

  #takeHardFault(): Loss | undefined {
    const fault = this.#nextHardFault();
    if (fault === undefined) return undefined;
    this.#tried.add(fault.key);
    return { ...fault, targets: [] };
  }

  /** The manager that should lead when it is lost, because its tasks are then replaced most slowly. */
  leaderFor({ machines: [machine], targets }: Loss): string | undefined {
    const { swarm } = this.#session;
    const losesTask = ({ obligation, isVacant }: OpenTarget): boolean =>
      isMachineLoss(obligation) && obligation.service !== undefined && !obligation.costsQuorum && !isVacant;
    if (machine === undefined || !targets.some(losesTask) || !canHandOver(swarm, machine)) return undefined;
    // A user who has spared the leader does not ask about an election.
    const { singles } = firstTargets(layoutOf(swarm), this.#options);
    return singles.includes(swarm.leader() ?? '') ? machine : undefined;
  }

  #isDue(target: OpenTarget): boolean {
    return isOpen(target) && this.#triesLeft(target) > 0;
  }

  #triesLeft({ obligation }: OpenTarget): number {
    return (obligation.needed ?? 1) + spareTries - (this.#tries.get(obligation) ?? 0);
  }

  /** Best first. @param hasRecovered until then, a service has fewer eligible machines than it really has */
  #inReach(hasRecovered: boolean): readonly Loss[] {
    const { swarm, properties } = this.#session;
    const options = this.#options;
    const layout = layoutOf(swarm);
    // A joint loss that only the choice of targets prevents stays open, and so becomes a caveat.
    const anywhere = {
      ...options,
      spare: [],
      ...(options.targets && { targets: layout.machines.map(({ name }) => name) }),
    };
    const open = properties.exposures
      .targets((machines) => hasRecovered && mayFailTogether(layout, anywhere, machines))
      .filter((target) => this.#isDue(target) && fitsDuration(target, options));
    return faultsFor.flatMap(([wanted, kinds]) => {
      const kind = kinds.find((each) => kindsOf(options).includes(each));
      if (kind === undefined) return [];
      const alike = open.filter(({ obligation }) => kindOfObligation(obligation) === wanted);
      const losses = alike.flatMap((target) =>
        choicesFor(target, layout, options, this.#triesLeft(target) === 1).map((machines) => {
          const targets = kind === 'kill' ? [target] : alike.filter((each) => isHitBy(each, machines));
          return { kind, machines, targets, service: targets[0]?.obligation.service };
        }),
      );
      return losses.sort((one, other) => occupiedIn(other) - occupiedIn(one));
    });
  }
}

/** An obligation that counts faults does not depend on their length. */
function fitsDuration({ obligation, outlasts }: OpenTarget, { duration }: FaultOptions): boolean {
  if (duration === undefined || obligation.needed !== undefined) return true;
  return parseDurationRange('duration', duration).max > outlasts;
}

/** The sets of machines that the options let one fault hit, and that work towards the target. */
function choicesFor(
  target: OpenTarget,
  layout: Layout,
  options: FaultOptions,
  isLastTry: boolean,
): readonly (readonly string[])[] {
  const { obligation, hosts, others } = target;
  if (isLastTry && others !== undefined && mayFailTogether(layout, options, others)) return [others];
  if (obligation.kind === 'together') return mayFailTogether(layout, options, hosts) ? [hosts] : [];
  const { singles, groups } = firstTargets(layout, options);
  if (obligation.zone !== undefined || options.by !== undefined)
    return groups.filter((machines) => isHitBy(target, machines));
  return hosts
    .filter((host) => singles.includes(host))
    .slice(0, maxChoices)
    .map((host) => [host]);
}

function isHitBy({ obligation, hosts }: OpenTarget, machines: readonly string[]): boolean {
  const isHit = (host: string): boolean => machines.includes(host);
  const needsAll = obligation.zone !== undefined || obligation.kind === 'together';
  return needsAll ? hosts.every(isHit) : hosts.some(isHit);
}

function occupiedIn({ targets }: Loss): number {
  return targets.filter(({ isVacant }) => !isVacant).length;
}
