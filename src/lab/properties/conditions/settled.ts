// The probe of `all settled`: the swarm is in its desired state. An *exemption* is a known reason why Swarm leaves a
// difference. The self-test accepts exempt differences, but for a user they make the condition `not tested`.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { inSwarm, swarmsOf } from '../../../simulation/cluster/swarm-under-test.ts';
import { differencesOf } from '../../../simulation/invariants/harness/convergence.ts';
import { minute, second } from '../../../simulation/model/duration.ts';
import { anyRestart } from '../../observe/restarts.ts';
import type { PropertyHost } from '../host.ts';
import type { ConditionOf } from './condition.ts';
import { type Exemption, exemptions } from './exemptions.ts';
import type { Probe } from './probe.ts';
import { workloadDifferences } from './unsettled.ts';

export interface Settlement {
  /** The first difference from the desired state that no exemption allows. */
  readonly difference?: string;
  /** If there is no such difference: the exemptions that apply, each with one difference that it allows. */
  readonly exempt: ReadonlyMap<Exemption, string>;
}

/** Compares every swarm of the world with its desired state. */
export function settlementOf(swarm: Swarm): Settlement {
  const { world } = swarm;
  const exempt = new Map<Exemption, string>();
  const findDifference = (): string | undefined => {
    for (const difference of differencesOf(swarm, workloadDifferences)) {
      const exemption = exemptions.find(({ allows }) => allows(difference));
      if (exemption === undefined) return difference.text;
      if (!exempt.has(exemption)) exempt.set(exemption, difference.text);
    }
    return undefined;
  };
  const swarmIds = swarmsOf(world);
  for (const swarmId of swarmIds.length > 0 ? swarmIds : [world.focus]) {
    const difference = inSwarm(world, swarmId, findDifference);
    if (difference !== undefined) return { difference, exempt: new Map() };
  }
  const restart = exempt.size === 0 ? anyRestart(swarm) : undefined;
  return { ...(restart !== undefined && { difference: restart }), exempt };
}

/** How long the self-test waits before it accepts an exemption, because some also match transient states. */
const exemptionDelay = minute;

export interface SettledState {
  readonly kind: 'settled';
  checkedAt: number;
  exemptAt: number;
  settlement: Settlement;
}

export function settledProbe(
  { withExemptions }: ConditionOf<'all settled'>,
  host: PropertyHost,
  saved?: SettledState,
): Probe {
  const { swarm } = host;
  if (withExemptions) host.checks.exemptions ??= new Set();
  const state: SettledState = saved ?? {
    kind: 'settled',
    checkedAt: Number.NEGATIVE_INFINITY,
    exemptAt: Number.POSITIVE_INFINITY,
    settlement: { exempt: new Map() },
  };
  let checkedVersion = 0;
  // The check reads the whole swarm, so it runs only once per virtual second, and when a settled swarm changes.
  const check = (): Settlement => {
    const version = swarm.changes + swarm.world.journal.length;
    const { now } = swarm.world;
    const last = state.settlement;
    const mayHaveEnded =
      last.difference === undefined && last.exempt.size === 0 && version !== checkedVersion;
    if (now < state.checkedAt + second && !mayHaveEnded) return last;
    checkedVersion = version;
    state.checkedAt = now;
    state.settlement = settlementOf(swarm);
    const { exempt } = state.settlement;
    if (exempt.size > 0) state.exemptAt = Math.min(state.exemptAt, now);
    if (withExemptions && now >= state.exemptAt + exemptionDelay && exempt.size > 0) {
      for (const { name } of exempt.keys()) host.checks.exemptions?.add(name);
      state.settlement = { exempt: new Map() };
    }
    return state.settlement;
  };
  const untested = (): string | undefined =>
    [...check().exempt].map(([{ reason }, difference]) => `${difference} (${reason})`).join('; ') ||
    undefined;
  return {
    state,
    holds: () => check().difference === undefined,
    found: () => check().difference ?? 'the swarm has settled',
    untested,
    unavailable: () => (check().exempt.size === 0 ? undefined : `it was not tested: ${untested()}`),
  };
}
