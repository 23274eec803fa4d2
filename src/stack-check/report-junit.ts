// The report of a check as build servers read it: a case for each weakness, and one for each service that has none.

import { type Case, suiteText } from '../io/junit.ts';
import type { MendedResult } from './fixed-result.ts';

export function reportJunit({ stack, weaknesses, held }: MendedResult): string {
  const weak = new Set(weaknesses.map(({ service }) => service));
  const sound = [...new Set(held.map(({ service }) => service))].filter((service) => !weak.has(service));
  return suiteText([
    ...weaknesses.map(
      ({ name, service, breaks, when, why }): Case => ({
        name: `${stack}: ${service === '' ? name : `${service}: ${name}`}`,
        failure: `${breaks} when ${when}: ${why}`,
      }),
    ),
    ...sound.map((service): Case => ({ name: `${stack}: ${service}` })),
  ]);
}
