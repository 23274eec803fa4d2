// The caveats of settings that had no effect on a run: a forced race, and the description of an image.

import type { PropertyCaveat } from '../../lab/properties/result.ts';
import type { Session } from '../../lab/session/session.ts';
import { raceNames } from '../../simulation/model/races.ts';

const [unmetRace, lateImage] = ['race-not-met', 'late-image'];

/** A sweep has these caveats only if all of its runs have them. A search forces a race in only some. */
export const unusedSettingIds: readonly string[] = [unmetRace, lateImage];

export function unusedSettings({ swarm, metRaces, lateImages }: Session): readonly PropertyCaveat[] {
  const forced = swarm.world.journal.flatMap(({ input }) =>
    input.kind === 'fault' && input.fault.kind === 'race' && input.fault.mode === 'always'
      ? input.fault.name
      : [],
  );
  const isMet = (race: string) => metRaces.some(({ name, isIncidental }) => name === race && !isIncidental);
  return [
    ...raceNames
      .filter((name) => forced.includes(name) && !isMet(name))
      .map((name) => ({
        id: unmetRace,
        subject: name,
        text: `the race ${name} was forced, but no run met it`,
        remedy: 'add the commands or faults that lead to it, or try more seeds',
      })),
    ...[...lateImages.keys()].map((image) => ({
      id: lateImage,
      subject: image,
      text: `the image ${image} was described after its containers had started, and none started later`,
      remedy: 'describe it before the command that uses it',
    })),
  ];
}
