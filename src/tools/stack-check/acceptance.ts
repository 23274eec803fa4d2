// Applies the entries under `accept:` in `swarmlab.yml` to the findings (reported problems) of `swarmlab check`, so
// that accepted findings do not fail the check. Also writes new entries. A cell is the result of one service under one
// kind of failure.

import { isMap, parseDocument } from 'yaml';
import type { Change } from '../../lab/fixes/change.ts';
import { applyChanges } from '../../lab/fixes/edit-file.ts';
import { changeLines } from '../../lab/fixes/yaml-fragment.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import type { Acceptance } from '../project/load/settings.ts';
import type { StackService } from '../project/services/services.ts';
import { mountOf } from './causes.ts';
import { type Finding, occurrences } from './finding.ts';
import { type Cell, missingCells, type StackResult } from './result.ts';

/** Separates the accepted findings, and marks their cells. The returned `findings` are not yet grouped by cause. */
export function withAcceptances(
  { cells, findings }: { readonly cells: readonly Cell[]; readonly findings: readonly Finding[] },
  services: readonly StackService[],
  accept: readonly Acceptance[],
): Pick<StackResult, 'cells' | 'findings' | 'accepted' | 'unusedAcceptances'> {
  const covers = (entry: Acceptance, finding: Finding): boolean =>
    isAbout(entry, finding, findings, services) &&
    (entry.severity !== 'warning' || finding.severity === 'warning');
  const entryFor = (finding: Finding) => accept.find((entry) => covers(entry, finding));
  const excuses = (entry: Acceptance, { service, verdict }: Cell): boolean =>
    entry.finding === 'not-tested' && verdict === 'not tested' && (entry.service ?? service) === service;
  const unaccepted = findings
    .filter((finding) => entryFor(finding) === undefined)
    .map(
      (finding): Finding =>
        accept.some((entry) => isAbout(entry, finding, findings, services))
          ? { ...finding, wasAcceptedAsWarning: true }
          : finding,
    );
  const judged = (cell: Cell): Cell => {
    if (cell.verdict !== 'violated')
      return accept.some((entry) => excuses(entry, cell)) ? { ...cell, accepted: true } : cell;
    const open = unaccepted.filter(
      ({ service, name }) => service === cell.service && cell.findings.includes(name),
    );
    if (open.length === 0) return { ...cell, accepted: true };
    return { ...cell, severity: open.some(({ severity }) => severity === 'error') ? 'error' : 'warning' };
  };
  return {
    cells: cells.map(judged),
    findings: unaccepted,
    accepted: findings.flatMap((finding) => {
      const entry = entryFor(finding);
      return entry === undefined ? [] : [{ finding, reason: entry.reason }];
    }),
    unusedAcceptances: accept.filter(
      (entry) =>
        !findings.some((finding) => isAbout(entry, finding, findings, services)) &&
        !cells.some((cell) => excuses(entry, cell)),
    ),
  };
}

/** Whether an entry names the finding, whatever its severity. */
function isAbout(
  { finding: name, service }: Acceptance,
  finding: Finding,
  all: readonly Finding[],
  services: readonly StackService[],
): boolean {
  return [finding, ...partnersOf(finding, all, services)].some(
    (each) => namesOf(each).includes(name) && (service ?? each.service) === each.service,
  );
}

/**
 * The names under which a finding can be accepted. The warnings `update-loses` and `bad-image-spreads` can have one
 * cause, and which of them is reported can change, so either name accepts them.
 */
function namesOf({ name, severity, alsoBreaks }: Finding): readonly string[] {
  const isEither = name === 'bad-image-spreads' || (name === 'update-loses' && alsoBreaks !== undefined);
  return isEither && severity === 'warning' ? ['update-loses', 'bad-image-spreads'] : [name];
}

/** The findings of the same name about the same mount. An entry for any of their services accepts them all. */
function partnersOf(
  finding: Finding,
  all: readonly Finding[],
  services: readonly StackService[],
): readonly Finding[] {
  const mount = mountOf(finding, services);
  if (mount === undefined || (finding.name !== 'volume-split' && finding.name !== 'two-writers')) return [];
  return all.filter((other) => other.name === finding.name && mountOf(other, services) === mount);
}

type Acceptable = Pick<StackResult, 'findings' | 'cells'>;

/** The changes to `swarmlab.yml` that accept the findings as they are now. */
export function acceptChanges(findings: readonly Finding[], reason: string): readonly Change[] {
  return changesFor(
    occurrences(findings).map(({ name, service, severity }) => ({
      finding: name,
      ...(service !== '' && { service }),
      ...(severity === 'warning' && { severity }),
      reason,
    })),
  );
}

/** The changes that accept all findings or, if none is left, the untested cells that accepted findings still block. */
export function baselineChanges({ findings, cells }: Acceptable): readonly Change[] {
  if (findings.length > 0) return acceptChanges(findings, 'in the baseline');
  const blocked = missingCells({ cells }).filter(({ isBlocked }) => isBlocked);
  return changesFor(blocked.map(({ service, reason = '' }) => ({ finding: 'not-tested', service, reason })));
}

function changesFor(entries: readonly Readonly<Record<string, string>>[]): readonly Change[] {
  const distinct = new Map(entries.map((entry) => [JSON.stringify(entry), entry]));
  return [...distinct.values()].map((value) => ({ at: ['accept'], value, adds: true }));
}

/** Leaves out the changes whose entry is there already. */
export function withoutKnown(changes: readonly Change[], accept: readonly Acceptance[]): readonly Change[] {
  const keys = ['finding', 'service', 'severity', 'reason'] as const;
  return changes.filter(
    ({ value }) => !accept.some((entry) => isRecord(value) && keys.every((key) => entry[key] === value[key])),
  );
}

/**
 * Adds entries to the text of a valid `swarmlab.yml`, and keeps everything else in it.
 * @throws ScenarioFailure if its list of entries has an anchor that is used elsewhere
 */
export function withEntries(text: string, changes: readonly Change[]): string {
  if (changes.length === 0 || isMap(parseDocument(text).contents)) return applyChanges(text, changes);
  const newline = text.includes('\r\n') ? '\r\n' : '\n';
  const comments = text === '' || text.endsWith('\n') ? text : text + newline;
  return comments + changeLines(changes).join(newline) + newline;
}
