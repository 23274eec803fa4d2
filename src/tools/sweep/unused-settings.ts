// Builds caveats for what had no effect on a run: a fault, a forced race, or the description of an image.

import { DescribedImages } from '../../lab/operations/described-images.ts';
import type { PropertyCaveat } from '../../lab/properties/result.ts';
import type { Session } from '../../lab/session/session.ts';
import { raceNames } from '../../simulation/model/races.ts';
import { lacksPart, unusedImages } from '../run/unused-images.ts';

const [unmetRace, lateImage, unusedImage] = ['race-not-met', 'late-image', 'unused-image'];

/** A sweep has these caveats only if all of its runs have them, because a search forces a race in only some runs. */
export const unusedSettingIds: readonly string[] = [unmetRace, lateImage, unusedImage];

/** Whether a run has an assertion or a property. Without either, it claims nothing, so no caveat fails it. */
export function hasChecks({ checks, properties }: Session): boolean {
  return checks.assertedAt !== undefined || properties.results.length > 0;
}

/** The caveats that assertions and faults have recorded, and the caveats about unused settings. */
export function sessionCaveats(session: Session): readonly PropertyCaveat[] {
  const { swarm, metRaces, faults, properties } = session;
  const isTestWithoutFault = (): boolean => hasChecks(session) && !faults.ownChanges.hasFault;
  const forced = swarm.world.journal.flatMap(({ input }) =>
    input.kind === 'fault' && input.fault.kind === 'race' && input.fault.mode === 'always'
      ? input.fault.name
      : [],
  );
  const isMet = (race: string) => metRaces.some(({ name, isIncidental }) => name === race && !isIncidental);
  return [
    ...[...properties.assertions.state.caveats.values()].map((each) =>
      each.fails ? { ...each, fails: isTestWithoutFault() } : each,
    ),
    // An unused description with another tag may serve another test. One that lacks its tag or registry is a mistake.
    ...(hasChecks(session) ? unusedImages(session, lacksPart) : []).map(({ subject, what, remedy }) => ({
      id: unusedImage,
      subject,
      text: what,
      remedy,
      fails: true,
    })),
    ...raceNames
      .filter((name) => forced.includes(name) && !isMet(name))
      .map((name) => ({
        id: unmetRace,
        subject: name,
        text: `the race ${name} was forced, but no run met it`,
        remedy: 'add the commands or faults that lead to it, or try more seeds',
      })),
    ...[...session.feature(DescribedImages).late.keys()].map((image) => ({
      id: lateImage,
      subject: image,
      text: `the image ${image} was described after its containers had started, and none started later`,
      remedy: 'describe it before the command that uses it',
      // A test may break an image in order to show that a fault restarts no container.
      fails: !faults.hasInjected && isTestWithoutFault(),
    })),
  ];
}
