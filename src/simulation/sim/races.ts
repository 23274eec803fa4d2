// A race is a place where real programs compete, and the simulation would otherwise have one fixed order. This
// file decides which side a run takes, and remembers the races that it has met.

import type { Ratio } from './fault.ts';

export interface Race {
  readonly name: string;
  /** How often real programs take the harmful side. */
  readonly odds: Ratio;
  /** The random stream. Default: `race/NAME`. */
  readonly stream?: string;
  /** With this seed, chance never picks the harmful side. */
  readonly harmlessSeed?: string;
}

/** When a run takes the harmful side. With `random`, the seed decides. */
export const raceModes = ['always', 'never', 'random'] as const;
export type RaceMode = (typeof raceModes)[number];

export interface RaceMeeting {
  readonly name: string;
  /** What the race was about, such as a service. */
  readonly subject: string;
  readonly isHarmful: boolean;
  readonly odds: Ratio;
  /** Virtual time, in microseconds. */
  readonly at: number;
  /** The `seq` of the event. */
  readonly event: number;
}

export interface SavedRaces {
  readonly modes: ReadonlyMap<string, RaceMode>;
  readonly met: readonly RaceMeeting[];
}

export class Races {
  #modes = new Map<string, RaceMode>();
  #met: readonly RaceMeeting[] = [];

  /** The latest meeting for each race, subject and side, oldest first. */
  get met(): readonly RaceMeeting[] {
    return this.#met;
  }

  lastHarm(name: string, subject: string): RaceMeeting | undefined {
    return this.#met.find((each) => isAlike(each, { name, subject, isHarmful: true }));
  }

  modeOf(name: string): RaceMode {
    return this.#modes.get(name) ?? 'random';
  }

  setMode(name: string, mode: RaceMode): void {
    this.#modes.set(name, mode);
  }

  /** @returns whether the run takes the harmful side */
  meet(place: Omit<RaceMeeting, 'isHarmful'>, isHarmfulByChance: boolean): boolean {
    const mode = this.modeOf(place.name);
    const meeting = { ...place, isHarmful: mode === 'random' ? isHarmfulByChance : mode === 'always' };
    this.#met = [...this.#met.filter((each) => !isAlike(each, meeting)), meeting];
    return meeting.isHarmful;
  }

  /** Programs never read the meetings, so this has no effect on the run. */
  forgetMeetings(): void {
    this.#met = [];
  }

  /** Undefined if there is nothing to save. */
  save(): SavedRaces | undefined {
    return this.#modes.size + this.#met.length === 0 ? undefined : { modes: this.#modes, met: this.#met };
  }

  load({ modes, met }: SavedRaces): void {
    [this.#modes, this.#met] = [new Map(modes), met];
  }
}

function isAlike(one: RaceMeeting, other: Pick<RaceMeeting, 'name' | 'subject' | 'isHarmful'>): boolean {
  return one.name === other.name && one.subject === other.subject && one.isHarmful === other.isHarmful;
}
