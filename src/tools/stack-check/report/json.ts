// The report of a stack check as JSON.

import type { Place } from '../../project/load/locate.ts';
import type { Message } from '../catalogue/message.ts';
import { servicesIn } from '../finding.ts';
import type { FindingWithFix, ResultWithFixes } from '../fixes/fixed-result.ts';
import { verdictOf } from '../result.ts';
import { unjudged } from './content.ts';

export function reportJson({ madeMessages: _, ...result }: ResultWithFixes): string {
  const cells = result.cells.map(({ reasonMessage: _, ...cell }) => cell);
  return JSON.stringify({
    verdict: verdictOf(result),
    ...result,
    cells,
    facts: result.facts.map(withoutMessage),
    caveats: result.caveats.map(({ answer: _, alternatives: __, ...caveat }) => withoutMessage(caveat)),
    accepted: result.accepted.map((each) => ({ ...each, weakness: withoutMessages(each.weakness) })),
    weaknesses: result.weaknesses.map((finding) => ({
      ...withoutMessages(finding),
      services: servicesIn(finding),
    })),
    services: result.services.map(({ name, image, role, roleReason, replicas, probe }) => ({
      name,
      image,
      role,
      roleReason,
      replicas,
      observedBy: probe?.kind ?? 'replicas',
    })),
    // The released views of the cells.
    held: cells.filter(({ group, downtime }) => group !== 'deploy' && downtime !== undefined),
    untried: unjudged(cells),
  });
}

function withoutMessage({ message: _, ...rest }: { readonly message?: Message }): object {
  return rest;
}

function withoutMessages({
  messages,
  holdsMessage,
  adviceMessage,
  trialStart,
  ...finding
}: FindingWithFix): object {
  return {
    ...finding,
    guesses: finding.guesses.map(withoutMessage),
    sameCause: finding.sameCause.map(withoutMessages),
    mend: finding.mend && { ...finding.mend, priceMessages: undefined },
  };
}

export function errorJson(message: string, place: Place): string {
  return JSON.stringify({ verdict: 'error', error: message, ...place });
}
