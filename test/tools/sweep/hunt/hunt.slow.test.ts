// A mutation test of the verdicts. A sound system must pass, and one with a planted flaw must fail, or have a caveat
// that covers the flaw's witness. What is expected comes from the construction of each system, never from the judge.

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Caveat } from '../../../../src/tools/sweep/caveats.ts';
import { caseCount, firstSeed, inSoak } from '../../../support/tiers.ts';
import { temporaryFolder } from '../../tolerance/files.ts';
import { type Flaw, flaws } from './flaws.ts';
import { answersOf, failsWith, someOptions } from './front-ends.ts';
import { filesOf, type System, soundSystems } from './system.ts';

const { folder, write } = temporaryFolder();
const count = caseCount(3);

const cases = fc
  .sample(fc.noBias(fc.tuple(soundSystems, someOptions)), { numRuns: count })
  .flatMap(([sound, options], i) => {
    const flaw = flaws[(firstSeed + i) % flaws.length];
    return flaw === undefined ? [] : { i, sound, options, flaw, name: flaw.name };
  });

function projectOf(name: string, system: System): string {
  mkdirSync(join(folder, name));
  for (const [file, text] of Object.entries(filesOf(system))) write(join(name, file), text);
  return join(folder, name);
}

function covers({ id, kind, text, properties }: Caveat, flaw: Flaw, frontEnd: string): boolean {
  if (id === flaw.other?.caveat) return true;
  if (kind !== 'not tested' || properties?.includes(flaw.property) === false) return false;
  // A search that is required to tolerate a failure has to expose its properties.
  if (id === 'not-exposed') return frontEnd !== 'tolerance';
  if (flaw.other !== undefined) return false;
  const machines = flaw.witnesses.flatMap((each) => each.split(','));
  return id !== 'engine-never-restarted' && machines.some((each) => text.includes(each));
}

// A sound system takes longest, because no violation ends its search.
test.each(cases.slice(0, caseCount(1)))(
  '$i: a sound system passes',
  inSoak,
  async ({ i, sound, options }) => {
    const isDefault = Object.keys(options.narrowing).length === 0;
    for (const answer of await answersOf(projectOf(`sound-${i}`, sound), sound, options)) {
      const context = JSON.stringify({ answer, options, sound });
      // Narrowed faults may miss a property, which is then rightly not tested.
      expect.soft(isDefault ? ['held'] : ['held', 'not tested'], context).toContain(answer.verdict);
      // The database's file server is a simplification of its own.
      const limit = 'db' in sound.services ? 3 : 2;
      if (isDefault && sound.managers === 3)
        expect.soft(answer.caveats.length, context).toBeLessThanOrEqual(limit);
    }
  },
);

test.each(cases)('$i: $name does not pass in silence', inSoak, async ({ i, sound, options, flaw }) => {
  const { property, witnesses, costsQuorum, other, skipsCheck, skipsSearch } = flaw;
  const { symptom = `${JSON.stringify(property)} is violated` } = flaw;
  const flawed = { ...flaw.plant(sound), properties: [property] };
  const project = projectOf(`flawed-${i}`, flawed);
  let hasWitness = false;
  // A task comes through one engine restart of five by chance (R-N24).
  for (const runSeed of other ? ['1', '2', '3', '4'] : ['1'])
    for (const witness of witnesses) {
      const faults = other?.faults(witness) ?? `crash ${witness} for 10m`;
      hasWitness ||= await failsWith(project, symptom, faults, runSeed);
    }
  expect(hasWitness, JSON.stringify(flawed)).toBe(true);
  const needsOneFault = !costsQuorum && witnesses.every((witness) => !witness.includes('='));
  const mustFail = needsOneFault && Object.keys(options.narrowing).length === 0;
  const search = skipsCheck && options.search === 'check' ? 'tolerance' : options.search;
  for (const answer of await answersOf(project, flawed, { ...options, search }, skipsSearch)) {
    // The search is only asked about single machines.
    if (answer.frontEnd === 'tolerance' && witnesses.every((each) => each.includes(','))) continue;
    // A search tries one kind of fault, which is a crash by default. The stack check cuts nothing off.
    const isInReach = mustFail && (other === undefined || ['campaign', 'holds'].includes(answer.frontEnd));
    const isCovered = !isInReach && answer.caveats.some((caveat) => covers(caveat, flaw, answer.frontEnd));
    expect
      .soft(answer.verdict !== 'held' || isCovered, JSON.stringify({ answer, options, flawed }))
      .toBe(true);
  }
});
