// Says what a failed `lab expect` has observed, as a sentence for a learner in each language. The command's own
// messages stay English, because scripts rely on them. Errors of Docker and of requests are not translated.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { nearestWord } from '../../lab/base/validate.ts';
import { factText } from '../../lab/commands/catalogue/zh/errors.ts';
import { type Condition, nodeOf, serviceOf } from '../../lab/properties/conditions/condition.ts';
import { parseCondition } from '../../lab/properties/conditions/parse.ts';
import type { Session } from '../../lab/session/session.ts';
import { isInOtherSwarm } from '../../simulation/cluster/swarm-under-test.ts';
import { attempt } from '../../simulation/model/failure.ts';
import { type LessonTexts, lessonTexts } from './catalogue/texts.ts';
import type { Language } from './lesson.ts';

/** What was observed, in each language. A language is absent if the command's own message is in that language. */
export type Observation = Readonly<Partial<Record<Language, string>>>;

/** What the session's latest `lab` command has observed. Undefined if it passed, or if only its message says why not. */
export function observationIn(session: Session): Observation | 'malformed' | undefined {
  if (session.checks.unmetExpectation === undefined)
    return session.errorFact && { zh: factText(session.errorFact) };
  const { words, found, isNegated } = session.checks.unmetExpectation;
  const condition = attempt(ScenarioFailure, () => parseCondition(words));
  if (condition === undefined) return 'malformed';
  const missing = missingName(condition, session);
  if (missing !== undefined) return missing;
  const node = nodeOf(condition);
  if (node !== undefined && isInOtherSwarm(session.swarm.world, node))
    return inEachLanguage((t) => t.inOtherSwarm(node));
  // Without a running manager, the copy of the world cannot look up its services.
  if (found === undefined)
    return session.swarm.state() === undefined ? inEachLanguage((t) => t.noManager) : undefined;
  return inEachLanguage((t) => t.observed(condition, session, isNegated) ?? sentence(found));
}

function inEachLanguage(text: (t: LessonTexts) => string): Observation {
  return { en: text(lessonTexts.en), zh: text(lessonTexts.zh) };
}

/** Adds a full stop, and capitalizes the first word unless it may be a name. */
function sentence(text: string): string {
  return `${text.replace(/^(?:the|there|no|not|every) /, (word) => word.charAt(0).toUpperCase() + word.slice(1))}.`;
}

function missingName(condition: Condition, { swarm }: Session): Observation | undefined {
  const services = swarm
    .state()
    ?.list('service')
    .map(({ spec }) => spec.name);
  const machines = swarm.machines.map(({ name }) => name);
  return (
    missingAmong(services, serviceOf(condition), 'service') ??
    missingAmong(machines, nodeOf(condition), 'machine')
  );
}

function missingAmong(
  known: readonly string[] | undefined,
  name: string | undefined,
  kind: 'service' | 'machine',
): Observation | undefined {
  if (known === undefined || name === undefined || known.includes(name)) return undefined;
  const closest = known.find((each) => each.endsWith(`_${name}`)) ?? nearestWord(name, known);
  return inEachLanguage((t) => t.noSuchName(kind, name, closest));
}
