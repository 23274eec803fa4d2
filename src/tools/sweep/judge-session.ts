// Gives the verdicts on the properties of a session that outside clients have driven, as with `swarmlab serve`. It
// treats the session as a series of one run, so the same rules and caveats apply as in other tests.

import type { Session } from '../../lab/session/session.ts';
import type { Assumption } from '../project/assumptions.ts';
import { caveatsOf } from './caveats.ts';
import type { Verdict } from './evidence.ts';
import { judge } from './judge.ts';
import { held, propertyOutcomes, sidesMember } from './outcome.ts';
import { type CaveatOptions, type Review, reviewed } from './review.ts';
import { sessionCaveats } from './unused-settings.ts';

/** What `startSwarm` returns and `swarmlab serve --json` prints, so the keys are fixed. */
export interface PropertyVerdict {
  /** The text of the property, as it was stated. */
  readonly property: string;
  readonly verdict: Verdict;
  /** What was observed, or why the property was not tested. Absent if the property held. */
  readonly found?: string;
  /** When the property failed, in microseconds of virtual time. Absent if the property held. */
  readonly at?: number;
}

export interface SessionVerdict extends Review {
  readonly passed: boolean;
  /** The failures first, earliest first. */
  readonly verdicts: readonly PropertyVerdict[];
}

/**
 * Ends the run, which lets virtual time pass and may repair faults.
 * @param guesses the assumptions about the project that the session began with
 */
export function judgeSession(
  session: Session,
  options: CaveatOptions,
  guesses: readonly Assumption[] = [],
): SessionVerdict {
  session.properties.keepsGoing = true;
  session.properties.finish();
  return reviewSession(session, options, guesses);
}

/** As `judgeSession`, for a run that has ended. */
export function reviewSession(
  session: Session,
  options: CaveatOptions,
  guesses: readonly Assumption[] = [],
): SessionVerdict {
  const { failures, results } = session.properties;
  const properties = [...failures.map(({ property }) => property), ...results.map(({ text }) => text)];
  const observed = propertyOutcomes({
    run: { session },
    broken: failures[0],
    causeOf: ({ found }) => ({ cause: found }),
  });
  const outcome = {
    run: 'the session',
    properties: observed,
    workload: held,
    workloadCaveats: sessionCaveats(session),
    ...sidesMember(session.metRaces),
    ...session.notSimulated.member,
  };
  const judgement = judge({ runs: [outcome.run], properties, isUnderFaults: false }, [outcome]);
  const verdicts = judgement.properties.map(({ property, verdict }): PropertyVerdict => {
    if (verdict === 'held') return { property, verdict };
    const { found = 'the run ended without evidence for it', at = session.swarm.world.now } =
      failures.find((failure) => failure.property === property) ?? {};
    return { property, verdict, found, at };
  });
  // Drop the problems of the judgement, because `verdicts` already reports each failed property.
  const { caveats, problems, warnings } = reviewed(
    { ...judgement, problems: [] },
    caveatsOf(judgement, guesses),
    options,
  );
  const passed = problems.length === 0 && verdicts.every(({ verdict }) => verdict === 'held');
  return { passed, verdicts, caveats, problems, warnings };
}
