// The report of a stack check as JSON.

import { withKeysRenamed } from '../../io/json-keys.ts';
import type { Place } from '../../project/load/locate.ts';
import { ownServices } from '../../project/services/services.ts';
import { servicesIn } from '../finding.ts';
import type { FindingWithFix, ResultWithFixes } from '../remedies/fixed-result.ts';
import { verdictOf } from '../result.ts';
import { unjudged } from './content.ts';

/** The fields that have another name in the JSON. */
const keysOfResult = { findings: 'weaknesses', fixedText: 'mended' };
const keysOfFix = { tradeOff: 'price' };
const keysOfFinding = { concern: 'promise', fix: 'mend' };

export function reportJson({ madeMessages: _, allFixes: __, ...result }: ResultWithFixes): string {
  const cells = result.cells.map(({ reasonMessage: _, ...cell }) => cell);
  const report = {
    verdict: verdictOf(result),
    ...result,
    addresses: result.addresses.map((each) => ({
      ...each,
      conditions: each.conditions?.map(withoutMessage),
    })),
    cells,
    facts: result.facts.map(withoutMessage),
    caveats: result.caveats.map(({ answer: _, alternatives: __, ...caveat }) => withoutMessage(caveat)),
    accepted: result.accepted.map(({ finding, reason }) => ({ weakness: findingJson(finding), reason })),
    findings: result.findings.map((finding) => ({ ...findingJson(finding), services: servicesIn(finding) })),
    services: ownServices(result.services).map(({ name, image, role, roleReason, replicas, probe }) => ({
      name,
      image,
      role,
      roleReason,
      replicas,
      observedBy: probe?.kind ?? 'replicas',
    })),
    held: cells.filter(({ group, downtime }) => group !== 'deploy' && downtime !== undefined),
    untried: unjudged(cells),
  };
  return JSON.stringify(withKeysRenamed(report, keysOfResult));
}

function withoutMessage({ message: _, ...rest }: { readonly message?: unknown }): object {
  return rest;
}

function findingJson({
  messages,
  holdsMessage,
  adviceMessage,
  trialStart,
  staging,
  ...finding
}: FindingWithFix): object {
  const withoutMessages = {
    ...finding,
    guesses: finding.guesses.map(withoutMessage),
    sameCause: finding.sameCause.map(findingJson),
    fix: finding.fix && withKeysRenamed({ ...finding.fix, tradeOffMessages: undefined }, keysOfFix),
  };
  return withKeysRenamed(withoutMessages, keysOfFinding);
}

export function errorJson(message: string, place: Place): string {
  return JSON.stringify({ verdict: 'error', error: message, ...place });
}
