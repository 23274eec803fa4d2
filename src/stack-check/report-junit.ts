// The report of a stack check as JUnit XML: a test case for each finding, and for each service without one.

import { type Case, suiteText } from '../io/junit.ts';
import type { MendedResult } from './fixed-result.ts';

export function reportJunit({ stack, weaknesses, held }: MendedResult): string {
  const failing = new Set(weaknesses.map(({ service }) => service));
  const passing = [...new Set(held.map(({ service }) => service))].filter((service) => !failing.has(service));
  return suiteText([
    ...weaknesses.map(
      ({ name, service, breaks, when, why }): Case => ({
        name: `${stack}: ${service === '' ? name : `${service}: ${name}`}`,
        failure: `${breaks} when ${when}: ${why}`,
      }),
    ),
    ...passing.map((service): Case => ({ name: `${stack}: ${service}` })),
  ]);
}
