// Translates the texts of a stack check. Names, commands, YAML and Docker's errors stay as they are.

import { render } from '../../lab/explain/catalogue/message.ts';
import type { Catalogue } from './catalogue/english.ts';
import type { FindingWithFix, StackRemedy } from './remedies/fixed-result.ts';
import type { Cell, StackCaveat, StackResult } from './result.ts';

/** Translates a finding and its fix, if any. `try` identifies the trial, so it stays in English. */
export function localizeFinding(finding: FindingWithFix, catalogue: Catalogue): FindingWithFix {
  const { messages, fix, holdsMessage, adviceMessage, sameCause } = finding;
  const guesses = finding.guesses.map((guess) => ({ ...guess, text: render(guess.message, catalogue) }));
  return {
    ...finding,
    breaks: render(messages.breaks, catalogue),
    alsoBreaks: messages.alsoBreaks && render(messages.alsoBreaks, catalogue),
    when: render(messages.when, catalogue),
    why: render(messages.why, catalogue),
    also: messages.also.map((trial) => render(trial, catalogue)),
    guesses,
    ...(guesses.length > 0 && {
      assumes: catalogue.semicolonSeparated([...new Set(guesses.map(({ text }) => text))]),
    }),
    sameCause: sameCause.map((other) => localizeFinding(other, catalogue)),
    ...(fix && { fix: localizeFix(fix, catalogue) }),
    ...(holdsMessage && { holds: render(holdsMessage, catalogue) }),
    ...(adviceMessage && { advice: render(adviceMessage, catalogue) }),
  };
}

function localizeFix(fix: StackRemedy, catalogue: Catalogue): StackRemedy {
  const parts = fix.tradeOffMessages?.map((part) => render(part, catalogue));
  return parts ? { ...fix, tradeOff: catalogue.semicolonSeparated(parts) } : fix;
}

export function localizeCell(cell: Cell, catalogue: Catalogue): Cell {
  return cell.reasonMessage ? { ...cell, reason: render(cell.reasonMessage, catalogue) } : cell;
}

function localizeCaveat(caveat: StackCaveat, catalogue: Catalogue): StackCaveat {
  return caveat.message ? { ...caveat, text: render(caveat.message, catalogue) } : caveat;
}

/** The same result, with or without fixes, with all that a report shows in the language of `catalogue`. */
export function localizeResult<Result extends StackResult>(result: Result, catalogue: Catalogue): Result {
  const findings: readonly FindingWithFix[] = result.findings;
  const { accepted, cells, facts, caveats, services, madeMessages } = result;
  // Findings that share a fix keep sharing it.
  const fixes = new Map(findings.map(({ fix }) => [fix, fix && localizeFix(fix, catalogue)]));
  return {
    ...result,
    findings: findings.map((finding) => {
      const fix = fixes.get(finding.fix);
      return { ...localizeFinding(finding, catalogue), ...(fix && { fix }) };
    }),
    accepted: accepted.map((each) => ({ ...each, finding: localizeFinding(each.finding, catalogue) })),
    addresses: result.addresses.map(({ conditions, ...answer }) => ({
      ...answer,
      ...(conditions && {
        conditions: conditions.map((each) => ({ ...each, text: render(each.message, catalogue) })),
      }),
    })),
    cells: cells.map((cell) => localizeCell(cell, catalogue)),
    facts: facts.map((fact) => ({ ...fact, text: render(fact.message, catalogue) })),
    caveats: caveats.map((caveat) => localizeCaveat(caveat, catalogue)),
    services: services.map((service) => ({ ...service, roleReason: render(service.roleMessage, catalogue) })),
    made: madeMessages.map((message) => render(message, catalogue)),
  };
}
