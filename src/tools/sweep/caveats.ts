// Builds the caveats of a verdict for every command. A caveat is an assumption on which the verdict depends, or
// something that no run has tested.

import { groupsOf } from '../../lab/base/groups.ts';
import { listOf } from '../../lab/base/wording.ts';
import { pathOnEachMachine } from '../../lab/observe/simplifications/containers.ts';
import { assumedTime } from '../../lab/properties/assumed-boots.ts';
import { raceLine } from '../../lab/session/races.ts';
import { lateRegistration } from '../../simulation/manager/dispatcher/sessions.ts';
import type { NotSimulatedEntry } from '../../simulation/model/not-simulated.ts';
import { races } from '../../simulation/model/races.ts';
import type { Assumption } from '../project/assumptions.ts';
import { notSimulatedIn, notSimulatedText } from '../run/not-simulated.ts';
import type { PropertyEvidence } from './evidence.ts';
import type { Gap } from './gaps.ts';
import { isMachineLoss } from './obligations.ts';
import type { RunOutcome } from './outcome.ts';

/** Part of the JSON of every command, so the keys are fixed. */
export interface Caveat {
  /** Such as `startup-time`. Users write it under `accept:`, so it never changes. */
  readonly id: string;
  /** A `condition` is a guess without which a pass would be a failure. */
  readonly kind: 'condition' | 'guess' | 'not simulated' | 'not tested';
  /** The service, machine, program or property that it is about. Absent if it is about no single one. */
  readonly subject?: string;
  /** The properties whose verdict rests on it. Absent if all may. */
  readonly properties?: readonly string[];
  /** One sentence without a full stop. */
  readonly text: string;
  /** Absent if nothing helps, or the text says what does. */
  readonly remedy?: string;
  /** The reason of the entry under `accept:` that lists it. */
  readonly accepted?: string;
  /** Set if the caveat fails the test, because the test has not checked what it claims. */
  readonly fails?: true | undefined;
}

export interface WithCaveats {
  /** Absent if there is none. */
  readonly caveats?: readonly Caveat[];
}

/** The `caveats` member of a JSON result, which is left out if there are none. */
export function caveatsMember(caveats: readonly Caveat[]): WithCaveats {
  return caveats.length === 0 ? {} : { caveats };
}

/** The part of a judgement from which caveats arise. */
export interface Evidence {
  readonly outcomes: readonly Pick<RunOutcome, 'notSimulated' | 'races'>[];
  readonly properties: readonly (Pick<
    PropertyEvidence,
    'property' | 'assumes' | 'assumesBoot' | 'obligations'
  > & {
    readonly failed?: number;
  })[];
  readonly notes: readonly Gap[];
}

/** @param guesses the assumptions about the project, if the runs have one */
export function caveatsOf(
  { outcomes, properties, notes }: Evidence,
  guesses: readonly Assumption[] = [],
): readonly Caveat[] {
  const { notSimulated = [] } = notSimulatedIn(outcomes);
  // Drop the caveat about a node that registers late if a machine loss was tested, which is at least as bad.
  const triesLosses = properties.some(({ obligations }) =>
    obligations?.some((each) => isMachineLoss(each) && each.isMet),
  );
  const entries = notSimulated
    .filter(({ id }) => !triesLosses || id !== lateRegistration.id)
    .filter(({ id, subject }) => !guesses.some((guess) => guess.id === id && guess.subject === subject));
  return [
    ...guesses.map(caveatOfGuess),
    ...bootCaveats(properties),
    ...entries
      .map(caveatOfEntry)
      .filter(
        ({ id, subject }) => !notes.some((gap) => gap.fails && gap.id === id && gap.subject === subject),
      ),
    ...balancerCaveats(properties),
    ...raceCaveats(outcomes),
    ...notes.map((gap) => caveatOfGap(gap, properties)),
  ];
}

export function caveatOfGuess({ id, subject, text, isCondition }: Assumption): Caveat {
  return { id, kind: isCondition ? 'condition' : 'guess', ...(subject !== undefined && { subject }), text };
}

function caveatOfEntry({ remedy, ...entry }: NotSimulatedEntry): Caveat {
  const { kind, subject, id = `unsimulated-${kind.replace(' ', '-')}` } = entry;
  return {
    id,
    kind: id === pathOnEachMachine.id ? 'condition' : 'not simulated',
    ...(subject !== undefined && { subject }),
    text: notSimulatedText(entry),
    ...(remedy !== undefined && { remedy }),
  };
}

/** A caveat for each race whose harmful side no run has taken. A race of a service gets a caveat for each service. */
function raceCaveats(outcomes: Evidence['outcomes']): readonly Caveat[] {
  const sides = outcomes
    .flatMap((outcome) => outcome.races ?? [])
    .filter(({ isIncidental }) => !isIncidental)
    .map((side) => ({
      ...side,
      subject: races[side.name].subjectKind === 'service' ? side.subject : undefined,
    }));
  return groupsOf(sides, ({ name, subject }) => `${name} ${subject}`)
    .filter((alike) => !alike.some(({ isHarmful }) => isHarmful))
    .map(([{ name, subject }]) => ({
      id: races[name].caveat,
      kind: 'not tested',
      ...(subject !== undefined && { subject }),
      text: `the race in which ${races[name].harm(subject)}`,
      remedy: `try it with \`${raceLine({ name, mode: 'always' })}\`, or in TypeScript \`lab.race('${name}', 'always')\``,
    }));
}

function bootCaveats(evidence: Evidence['properties']): readonly Caveat[] {
  const properties = evidence.flatMap(({ property, assumesBoot, failed = 0 }) =>
    assumesBoot && failed === 0 ? property : [],
  );
  if (properties.length === 0) return [];
  const text = `${listOf(properties, 3)}: assumes ${assumedTime}`;
  const remedy =
    'state the real one with `lab cluster --boot`, or `boot` in swarmlab.yml or in the options of the cluster';
  return [{ id: 'boot-time', kind: 'guess', properties, text, remedy }];
}

/** A property that has failed in spite of an ideal load balancer needs no caveat. */
function balancerCaveats(evidence: Evidence['properties']): readonly Caveat[] {
  const assuming = evidence.filter(({ assumes, failed = 0 }) => assumes !== undefined && failed === 0);
  return groupsOf(assuming, ({ assumes }) => assumes).map((alike) => {
    const properties = alike.map(({ property }) => property);
    const text = `${listOf(properties, 3)}: assumes ${alike[0].assumes}`;
    return { id: 'ideal-load-balancer', kind: 'not simulated', properties, text };
  });
}

function caveatOfGap(
  { id = 'not-exposed', subject, message, remedy, properties, fails }: Gap,
  evidence: Evidence['properties'],
): Caveat {
  const isProperty = evidence.some(({ property }) => property === subject);
  return {
    id,
    kind: 'not tested',
    subject,
    ...((properties ?? isProperty) && { properties: properties ?? [subject] }),
    text: message,
    ...(remedy !== undefined && { remedy }),
    ...(fails && { fails }),
  };
}
