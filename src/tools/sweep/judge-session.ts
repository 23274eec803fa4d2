// A session that its clients have driven, such as a served swarm, judged as a sweep of one run.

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
  /** As it was stated. */
  readonly property: string;
  readonly verdict: Verdict;
  /** Unless it held: what was observed, or why it was not tested. */
  readonly found?: string;
  /** Unless it held: when, in microseconds of virtual time. */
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
  // The verdicts say what is wrong with the properties.
  const { caveats, problems, warnings } = reviewed(
    { ...judgement, problems: [] },
    caveatsOf(judgement, guesses),
    options,
  );
  const passed = problems.length === 0 && verdicts.every(({ verdict }) => verdict === 'held');
  return { passed, verdicts, caveats, problems, warnings };
}
