// The report of a stack check as JSON.

import type { ResultWithFixes } from '../fixes/fixed-result.ts';
import { verdictOf } from '../result.ts';
import { unjudged } from './content.ts';

export function reportJson(result: ResultWithFixes): string {
  return JSON.stringify({
    verdict: verdictOf(result),
    ...result,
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

export function errorJson(message: string): string {
  return JSON.stringify({ verdict: 'error', error: message });
}
