// The verdict of a stack check in words, and the lists that qualify it. The report, JUnit, SARIF and the playground
// share them. For a language other than English, pass its catalogue and a result from `localizeResult`.

import { groupsOf } from '../../../lab/base/groups.ts';
import type { Acceptance } from '../../project/load/settings.ts';
import type { StackService } from '../../project/services/services.ts';
import { ownServices } from '../../project/services/services.ts';
import { printable } from '../../report/printable.ts';
import { caveatTexts } from '../../sweep/caveat-text.ts';
import { type Catalogue, english } from '../catalogue/english.ts';
import {
  type Cell,
  missingCells,
  type StackResult,
  verdictOf,
  verdictOfCells,
  wasJudged,
} from '../result.ts';

/** Returns two texts: the verdict as a sentence, and what was simulated. */
export function headline(result: StackResult, t: Catalogue = english): readonly [string, string] {
  const { stack, managers, workers, tried, findings } = result;
  const number = (verdict: Cell['verdict']): number =>
    shownCells(result).filter((cell) => cell.verdict === verdict).length;
  const errors = findings.filter(({ severity }) => severity === 'error').length;
  const warnings = findings.length - errors;
  const verdicts = {
    violated: t.failed(findings.length),
    held: t.commaSeparated([t.passed(), ...limitsOf(result, t)]),
    'not tested': whyIncomplete(result, t),
  };
  return [
    t.sentence(t.about(stack, verdicts[verdictOf(result)])),
    t.sentences([
      t.simulated(tried, managers, workers),
      t.checkCounts(number('held'), number('violated'), number('not tested'), number('not applicable')),
      ...(findings.length === 0 ? [] : [t.findingCounts(errors, warnings)]),
      ...(result.caveats.length === 0 ? [] : [t.caveatCounts(result.caveats)]),
    ]),
  ];
}

/** Returns the verdict, and one line for each finding. */
export function findingsSummary(result: StackResult): string {
  const findings = result.findings.map(
    ({ severity, breaks, name }, i) => `${i + 1}  ${severity}: ${breaks} (${name})`,
  );
  return [headline(result)[0], ...findings].map(printable).join('\n');
}

/** Returns the phrases that qualify a pass, such as `with 2 warnings`. */
export function limitsOf(result: StackResult, t: Catalogue): readonly string[] {
  const { findings, accepted, cells } = result;
  const untested = ownServices(result.services).filter(({ name }) =>
    cells.every((cell) => cell.service !== name || !wasJudged(cell)),
  );
  const excused = cells.filter((cell) => cell.verdict === 'not tested' && cell.accepted).length;
  const warnings = findings.filter(({ severity }) => severity === 'warning').length;
  const aboutData = findings.filter(({ concern }) => concern === 'data').length;
  return [
    warnings > 0 && t.withWarnings(warnings, aboutData),
    accepted.length > 0 && t.acceptedFindings(accepted.length),
    caveatTexts(result.caveats, 'condition').length > 0 && t.onConditions(),
    excused > 0 && t.excused(excused),
    untested.length > 0 &&
      t.without(
        t.list(
          untested.map(({ name }) => name),
          4,
        ),
      ),
    cells.every(({ requests }) => requests === undefined) && t.byReplicasOnly(),
  ].filter((limit) => limit !== false);
}

/** Says why a check has neither passed nor failed. */
export function whyIncomplete(result: StackResult, t: Catalogue): string {
  if (verdictOfCells(result) === 'held') return t.openCaveats();
  const { length } = missingCells(result);
  return length === 0 ? t.nothingRuns() : t.incomplete(length);
}

/** Returns the cells of the services. The cells of the swarm itself are added only if one of them has not held. */
export function shownCells({ cells }: StackResult): readonly Cell[] {
  const showsSwarm = cells.some(({ service, verdict }) => service === '' && verdict !== 'held');
  return showsSwarm ? cells : cells.filter(({ service }) => service !== '');
}

export interface Section {
  readonly title: string;
  readonly lines: readonly string[];
  /** Whether the verdict can be understood without this list. The playground folds it. */
  readonly isBackground?: true;
  /** Whether this is the list of guesses. Its title names flags, so the playground uses another. */
  readonly isGuess?: true;
}

/** Returns the lists that follow the findings, without the empty ones. */
export function sections(result: StackResult, t: Catalogue = english): readonly Section[] {
  const { services, facts, accepted, caveats, made } = result;
  const reasons = (verdict: Cell['verdict']): readonly string[] =>
    unjudged(
      result.cells.filter((cell) => cell.verdict === verdict),
      t,
    ).map(({ what, why }) => t.about(what, why));
  const all: readonly Section[] = [
    { title: t.section('condition'), lines: caveatTexts(caveats, 'condition') },
    { title: t.section('not tested'), lines: reasons('not tested') },
    { title: t.section('not applicable'), lines: reasons('not applicable'), isBackground: true },
    {
      title: t.section('accepted'),
      lines: accepted.map(({ finding: { breaks, when }, reason }) => t.acceptedLine(breaks, when, reason)),
    },
    { title: t.section('notes'), lines: facts.map(({ text }) => text) },
    { title: t.section('made'), lines: made, isBackground: true },
    {
      title: t.section('roles'),
      isBackground: true,
      lines: groupsOf(ownServices(services), (service) => roleText(service, t)).map((same) =>
        t.about(t.commaSeparated(same.map(({ name }) => name)), roleText(same[0], t)),
      ),
    },
    { title: t.section('not simulated'), lines: caveatTexts(caveats, 'not simulated') },
    { title: t.section('guess'), lines: caveatTexts(caveats, 'guess'), isGuess: true },
  ];
  return all.filter(({ lines }) => lines.length > 0);
}

function roleText({ role, roleReason, probe, routing }: StackService, t: Catalogue): string {
  const observed =
    probe?.kind === 'proxy' && routing?.link
      ? t.probedThrough(routing.link.proxy)
      : t.observedBy(probe?.kind ?? 'none');
  return t.commaSeparated([t.withDetail(t.role(role), roleReason), ...(role === 'job' ? [] : [observed])]);
}

export function unusedAcceptanceText({ finding, service }: Acceptance): string {
  return `the entry for ${finding}${service === undefined ? '' : ` of ${service}`} under accept: in swarmlab.yml matches nothing here: remove it, unless another stack needs it`;
}

/** Describes the cells that have no verdict, with one entry for each reason. */
export function unjudged(
  cells: readonly Cell[],
  t: Catalogue = english,
): readonly { readonly what: string; readonly why: string }[] {
  const untested = cells.filter((cell) => !wasJudged(cell));
  return groupsOf(untested, ({ reason = '' }) => reason).map((same) => {
    const services = t.list([...new Set(same.map(({ service }) => service))], 8);
    const groups = [...new Set(same.map(({ group }) => group))];
    const names = t.commaSeparated(groups.map((group) => t.columnName(group)));
    return {
      what: groups.length > 3 || groups[0] === 'deploy' ? services : t.withDetail(services, names),
      why: same[0].reason ?? '',
    };
  });
}
