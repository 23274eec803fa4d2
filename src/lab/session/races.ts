// The races of a session (simulation/model/races.ts): the sides that users choose, and the races that its run meets.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import {
  harmlessSeed,
  isRaceName,
  percentOf,
  type RaceName,
  raceNames,
  races as raceTable,
  type SavedRace,
  savedRaces,
} from '../../simulation/model/races.ts';
import { type RaceMeeting, type RaceMode, raceModes } from '../../simulation/sim/races.ts';
import { formatTime } from '../base/time.ts';
import { invalidChoice } from '../base/validate.ts';
import type { WorldSetup } from '../setup/world-setup.ts';
import type { Feature } from './features.ts';
import type { Plan } from './plan/plan.ts';

export interface RaceSetting {
  readonly name: RaceName;
  readonly mode: RaceMode;
}

export interface MetRace extends RaceMeeting {
  readonly name: RaceName;
  /** Set if the race only changed the course of the run. No harm was possible, so there is no other side to try. */
  readonly isIncidental?: true;
}

/** The races that the run has met in the earlier worlds of its session. */
export class EarlierRaces implements Feature {
  met: readonly MetRace[] = [];

  continueFrom(original: EarlierRaces): void {
    this.met = original.met;
  }
}

/** @throws ScenarioFailure for an unknown name or mode */
export function parseRace(name: unknown, modeWord: unknown, what = 'a race'): RaceSetting {
  if (!isRaceName(name)) throw invalidChoice(what, raceNames, name);
  const mode = raceModes.find((each) => each === modeWord);
  if (mode === undefined) throw invalidChoice(`the word after ${name}`, raceModes, modeWord);
  return { name, mode };
}

export function raceLine({ name, mode }: RaceSetting): string {
  return `lab race ${name} ${mode}`;
}

export function racesMetIn({ world }: Swarm): readonly MetRace[] {
  const { met, byChance } = world.races;
  const incidental = { subject: '', isHarmful: false, isIncidental: true, at: 0, event: 0 } as const;
  return [
    ...byChance.filter(isRaceName).map((name) => ({ name, odds: raceTable[name].odds, ...incidental })),
    ...met.flatMap(({ name, ...rest }) => (isRaceName(name) ? { name, ...rest } : [])),
  ];
}

/** How a report names a harmful side that the run has taken. */
export function harmText(met: MetRace): string {
  const { harm, history, precondition, isBug, avoidance } = raceTable[met.name];
  const odds = `about ${percentOf(met)}% of the time${precondition ? `, in the rare case that ${precondition}` : ''}`;
  return [
    `${met.name} at ${formatTime(met.at)}: ${harm(met.subject)}.`,
    `This is ${isBug ? 'a bug in Docker' : 'how Docker works'}, and real engines take this side of the race ${history ? `in ${history}` : odds}.`,
    `To avoid it, ${avoidance}.`,
    `To test without it, add \`${raceLine({ name: met.name, mode: 'never' })}\`, or \`lab.race('${met.name}', 'never')\`.`,
  ].join(' ');
}

/** The settings that force each saved race to its harmless side, except that the seed decides those in `random`. */
export function harmlessExcept(random: readonly SavedRace[] = savedRaces): readonly RaceSetting[] {
  return savedRaces.filter((name) => !random.includes(name)).map((name) => ({ name, mode: 'never' }));
}

/** A plan that lists no races was written before they existed, and so takes their harmless sides. */
export function setupOfPlan({ seed, cluster, fresh = false, races, set }: Plan): WorldSetup {
  return {
    seed,
    cluster,
    fresh,
    ...((races ?? seed !== harmlessSeed) && { races: races ?? [] }),
    ...(set && { set }),
  };
}

/** The `races` member of a plan that repeats this world. */
export function racesMember({
  seed,
  races = savedRaces,
}: Pick<WorldSetup, 'seed' | 'races'>): Pick<Plan, 'races'> {
  return seed === harmlessSeed || races.length === 0 ? {} : { races };
}
