// The report of a stack check as JSON.

import type { Place } from '../../project/load/locate.ts';
import { servicesIn } from '../finding.ts';
import type { ResultWithFixes } from '../fixes/fixed-result.ts';
import { verdictOf } from '../result.ts';
import { unjudged } from './content.ts';

export function reportJson(result: ResultWithFixes): string {
  return JSON.stringify({
    verdict: verdictOf(result),
    ...result,
    weaknesses: result.weaknesses.map((finding) => ({ ...finding, services: servicesIn(finding) })),
    services: result.services.map(({ name, image, role, roleReason, replicas, probe }) => ({
      name,
      image,
      role,
      roleReason,
      replicas,
      observedBy: probe?.kind ?? 'replicas',
    })),
    // The released views of the cells.
    held: result.cells.filter(({ group, downtime }) => group !== 'deploy' && downtime !== undefined),
    untried: unjudged(result.cells),
  });
}

export function errorJson(message: string, place: Place): string {
  return JSON.stringify({ verdict: 'error', error: message, ...place });
}
