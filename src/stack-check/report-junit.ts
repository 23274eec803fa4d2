// The report of a stack check as JUnit XML: a test case for each finding, and for each service without one.

import { suiteText, type TestCase } from '../io/junit.ts';
import type { ResultWithFixes } from './fixed-result.ts';

export function reportJunit({ stack, weaknesses, held }: ResultWithFixes): string {
  const failing = new Set(weaknesses.map(({ service }) => service));
  const passing = [...new Set(held.map(({ service }) => service))].filter((service) => !failing.has(service));
  return suiteText([
    ...weaknesses.map(
      ({ name, service, breaks, when, why }): TestCase => ({
        name: `${stack}: ${service === '' ? name : `${service}: ${name}`}`,
        failure: `${breaks} when ${when}: ${why}`,
      }),
    ),
    ...passing.map((service): TestCase => ({ name: `${stack}: ${service}` })),
  ]);
}
