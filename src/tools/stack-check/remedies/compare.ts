// Compares the results of a check with and without fixes.

import { harmOf } from '../../../lab/explain/future/harm.ts';
import type { StackService } from '../../project/services/services.ts';
import type { Finding } from '../finding.ts';
import { type Cell, dataByTrial, type StackResult, type TrialGroup, wasJudged } from '../result.ts';
import { lost } from '../trials/trials.ts';

export function isSame(one: Finding, other: Finding): boolean {
  // All violated user properties have the same name, and no service.
  return (
    one.name === other.name &&
    one.service === other.service &&
    (one.name !== 'promise-broken' || one.breaks === other.breaks)
  );
}

/** Trials that often allow no verdict, whatever the file says. */
function isCompound(group: TrialGroup): boolean {
  return group === 'bad image' || group === 'leader lost during an update';
}

function violatedCells({ service, name }: Finding, { cells }: StackResult): readonly Cell[] {
  return cells.filter((cell) => cell.service === service && cell.findings.includes(name));
}

export function sameCell({ service, group }: Cell, cells: readonly Cell[]): Cell | undefined {
  return cells.find((cell) => cell.service === service && cell.group === group);
}

/** The trials that show whether a remedy helps. The deployment is always judged. */
export function affectedGroups(finding: Finding, before: StackResult): readonly TrialGroup[] {
  const groups = violatedCells(finding, before).map(({ group }) => group);
  return [
    groups.find((group) => !isCompound(group)) ?? groups[0] ?? 'deploy',
    ...(finding.concern === 'change' ? (['new image', 'bad image'] as const) : []),
    ...(finding.concern === 'data' && finding.name !== 'two-writers' ? (['machine drained'] as const) : []),
  ];
}

/** Whether the finding is gone, with evidence: a cell that is no longer tested shows nothing. */
export function isFixed(finding: Finding, before: StackResult, after: StackResult): boolean {
  if (after.findings.some((other) => isSame(finding, other))) return false;
  // Never count a missing variable as fixed. A new volume only turns a missing password into an unmet condition.
  if (finding.name === 'never-comes-up' && finding.cause[0] === 'environment') return false;
  const cells = violatedCells(finding, before).flatMap((cell) => sameCell(cell, after.cells) ?? []);
  const untested = cells.filter((cell) => !wasJudged(cell));
  // The loss after rolling reboots runs only if they leave all replicas on one machine.
  if (cells.length === 0) return violatedCells(finding, before).every(({ group }) => group === 'rebooted');
  return untested.length < cells.length && untested.every(({ group }) => isCompound(group));
}

/**
 * The cells of `after` that are worse. Findings that were hidden, because the service did not come up or the
 * managers had no quorum, do not count.
 * @param changed the services that have a fix. In the others, any change to the stack shifts placement and
 *   timing, and with them the cells in which a known finding shows.
 */
export function worseCells(
  before: StackResult,
  after: StackResult,
  changed: ReadonlySet<string>,
): readonly Cell[] {
  const known = new Set(
    before.cells.flatMap(({ service, findings }) => findings.map((name) => `${name} ${service}`)),
  );
  const blocked = ['never-comes-up', 'network-full'];
  return after.cells.filter((cell) => {
    const { service, group, verdict, findings } = cell;
    const old = sameCell(cell, before.cells);
    if (!wasJudged(cell)) return old?.verdict === 'held' && group !== 'leader lost during an update';
    const wasHidden = known.has('no-majority ') || blocked.some((name) => known.has(`${name} ${service}`));
    if (wasHidden && (old === undefined || !wasJudged(old))) return false;
    if (findings.some((name) => !known.has(`${name} ${service}`))) return true;
    return changed.has(service) && verdict === 'violated' && old?.verdict === 'held';
  });
}

/** Whether the fixes harm the data of a service (see `harmOf`), in a trial that both checks have run. */
export function harmsData(fullName: string, before: StackResult, after: StackResult): boolean {
  return [...(after[dataByTrial] ?? [])].some(([trial, uses]) => {
    const data = uses.filter(({ service }) => service === fullName);
    return harmOf({ data: before[dataByTrial]?.get(trial) ?? [] }, { data }).length > 0;
  });
}

/** Whether a service leaves its data only in the trials that were repeated as if the managers had their quorum. */
export function staysWithoutQuorum({ name, fullName, hosts }: StackService, result: StackResult): boolean {
  const uses = hosts.flatMap((host) => result[dataByTrial]?.get(lost(host).name) ?? []);
  return (
    result.findings.some((each) => each.service === name && each.name === 'data-left-behind') &&
    uses.some(({ service }) => service === fullName) &&
    uses.every(({ service, moves }) => service !== fullName || moves.size === 0)
  );
}
