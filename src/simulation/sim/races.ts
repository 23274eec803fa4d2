// A race is a place where the timing of real programs decides between two outcomes, its harmless and its harmful side.
// This file decides which side a run takes, and records each time that the run reaches a race (a *meeting*).

import type { Ratio } from './fault.ts';

export interface Race {
  readonly name: string;
  /** How often real programs take the harmful side. */
  readonly odds: Ratio;
  /** The random stream. Default: `race/NAME`. */
  readonly stream?: string;
  /** With this seed, chance never picks the harmful side. */
  readonly harmlessSeed?: string;
  /** Set at a place where the sides differ, but neither does harm. No meeting is recorded there. */
  readonly isHarmlessHere?: true;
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
  /** The `seq` of the event; 0 for a race in a client. */
  readonly event: number;
}

export interface SavedRaces {
  readonly modes: ReadonlyMap<string, RaceMode>;
  readonly met: readonly RaceMeeting[];
  readonly byChance?: readonly string[];
}

export class Races {
  #modes = new Map<string, RaceMode>();
  #met: readonly RaceMeeting[] = [];
  #byChance: readonly string[] = [];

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
  sideOf(name: string, isHarmfulByChance: boolean): boolean {
    const mode = this.modeOf(name);
    return mode === 'random' ? isHarmfulByChance : mode === 'always';
  }

  /** Records a meeting. @returns whether the run takes the harmful side */
  meet(place: Omit<RaceMeeting, 'isHarmful'>, isHarmfulByChance: boolean): boolean {
    const meeting = { ...place, isHarmful: this.sideOf(place.name, isHarmfulByChance) };
    this.#met = [...this.#met.filter((each) => !isAlike(each, meeting)), meeting];
    return meeting.isHarmful;
  }

  /** Records that a race has changed the run, with or without a known harm. */
  noteChance(name: string): void {
    if (!this.#byChance.includes(name)) this.#byChance = [...this.#byChance, name];
  }

  /** The races that have changed the run (`noteChance`). With the mode `never` for one, the run would differ. */
  get byChance(): readonly string[] {
    return this.#byChance;
  }

  /** Programs never read the meetings, so this has no effect on the run. */
  forgetMeetings(): void {
    this.#met = [];
  }

  /** Undefined if there is nothing to save. */
  save(): SavedRaces | undefined {
    const [modes, met, byChance] = [this.#modes, this.#met, this.#byChance];
    if (modes.size + met.length + byChance.length === 0) return undefined;
    return { modes, met, ...(byChance.length > 0 && { byChance }) };
  }

  load({ modes, met, byChance = [] }: SavedRaces): void {
    [this.#modes, this.#met, this.#byChance] = [new Map(modes), met, byChance];
  }
}

function isAlike(one: RaceMeeting, other: Pick<RaceMeeting, 'name' | 'subject' | 'isHarmful'>): boolean {
  return one.name === other.name && one.subject === other.subject && one.isHarmful === other.isHarmful;
}
