// Finds the cells of the table of addresses whose bad result rests only on a question.

import type { AddressAnswer, Availability } from '../../project/routes/answers.ts';
import { type Finding, occurrences } from '../finding.ts';
import type { StackResult, TrialGroup } from '../result.ts';
import type { Question } from './questions.ts';

/** The number of the question, if any, for the cells of a lost machine, of a deploy and of the data. */
export function questionsOfCells(
  { faults, deploy, dataLost = [], route }: AddressAnswer,
  { findings, cells }: StackResult,
  questions: readonly Question<Finding>[],
): readonly (number | undefined)[] {
  const questionOf = (
    services: readonly string[],
    explains: (finding: Finding) => boolean,
  ): number | undefined => {
    const causes = occurrences(findings).filter((each) => services.includes(each.service) && explains(each));
    if (!services.every((name) => causes.some(({ service }) => service === name))) return undefined;
    // A pinned service is down with its machine, whether or not it needs the pin.
    if (causes.some(({ name, cause }) => name === 'machine-tied' && cause.includes('constraints')))
      return undefined;
    const numbers = causes.map(
      (cause) => questions.findIndex(({ findings }) => occurrences(findings).includes(cause)) + 1,
    );
    return numbers.includes(0) ? undefined : numbers[0];
  };
  const isOutageIn =
    (group: TrialGroup) =>
    ({ service, name, concern }: Finding) =>
      concern !== 'data' &&
      cells.some((cell) => cell.service === service && cell.group === group && cell.findings.includes(name));
  const blamedIn = (answer: Availability | undefined): readonly string[] => {
    if (answer?.state === 'down' || answer?.state === 'broken') return answer.at.map(({ hop }) => hop);
    return answer?.state === 'up' && answer.failsFor > 0 ? route.map(({ name }) => name) : [];
  };
  return [
    questionOf(blamedIn(faults), isOutageIn(faults.state === 'broken' ? 'deploy' : 'machine lost')),
    questionOf(blamedIn(deploy), isOutageIn('new image')),
    questionOf(dataLost, ({ concern }) => concern === 'data'),
  ];
}
