// The report of a stack check as JUnit XML. Each finding is a failure, each service without one passes, and
// what was not tested, or is a warning that may pass, is skipped. A check that could not run, or is incomplete,
// is an error.

import { suiteText, type TestCase } from '../../io/junit.ts';
import { placeText } from '../../project/load/locate.ts';
import { ownServices } from '../../project/services/services.ts';
import { english } from '../catalogue/english.ts';
import { type Finding, servicesIn } from '../finding.ts';
import { failsCheck, type StackResult, verdictOf, wasJudged } from '../result.ts';
import { headline } from './content.ts';

/** @param file the path of the stack file */
export function reportJunit(result: StackResult, file: string): string {
  const { stack, services, cells, findings, accepted, failOn } = result;
  const nameOf = ({ service, name }: Finding): string =>
    `${stack}: ${service === '' ? name : `${service}: ${name}`}`;
  const failures = findings.map((finding): TestCase => {
    const { breaks, when, why, line, assumes, severity } = finding;
    const place = line === undefined ? '' : `${placeText({ file, ...finding })}: `;
    const caveat = assumes === undefined ? '' : `. This assumes that ${assumes}`;
    const alike = servicesIn(finding).slice(1).join(', ');
    const message = `${place}${severity}: ${breaks} when ${when}: ${why}${caveat}${alike && `. The same cause affects ${alike}`}`;
    return {
      name: nameOf(finding),
      ...(failsCheck(severity, failOn) ? { failure: message } : { skipped: message }),
    };
  });
  const others = ownServices(services).flatMap(({ name }): readonly TestCase[] => {
    const own = cells.filter(({ service }) => service === name);
    const untested = own.filter((cell) => !wasJudged(cell));
    if (untested.length === own.length) return [{ name: `${stack}: ${name}`, skipped: own[0]?.reason ?? '' }];
    return [
      ...(own.some((cell) => cell.verdict === 'violated' && !cell.accepted)
        ? []
        : [{ name: `${stack}: ${name}` }]),
      ...untested.map(({ group, reason = '' }) => ({
        name: `${stack}: ${name}: ${english.columnName(group)}`,
        skipped: reason,
      })),
    ];
  });
  return suiteText([
    ...failures,
    ...accepted.map(({ finding, reason }) => ({ name: nameOf(finding), skipped: `accepted: ${reason}` })),
    ...others,
    ...(verdictOf(result) === 'not tested' ? [{ name: stack, error: headline(result)[0] }] : []),
  ]);
}

export function errorJunit(file: string, message: string): string {
  return suiteText([{ name: file, error: message }]);
}
