// One cell of the stack check's grid (grid.ts): what happens to one address or service under one failure.

import type { Harm } from '../../../lab/observe/harm.ts';
import { type FindingName, hasSymptom, type Severity } from '../../project/load/finding-records.ts';
import type { Cell } from '../result.ts';
import type { Replay } from './replay.ts';

/** `violated`: a finding that is neither an outage nor a loss, such as two writers on one volume. */
export type CellState =
  | Harm
  | 'violated'
  | 'update is paused'
  | 'up'
  | 'unknown'
  | 'not tested'
  | 'not applicable';

export interface GridCell {
  readonly state: CellState;
  /** For how long requests failed or, without requests, no replica was ready. Rounded up. */
  readonly seconds: number;
  /** The seconds run from the first failed request to the last, and those in between may have succeeded. */
  readonly isSpan?: true;
  /** Absent without a finding. A service that waits for its machine is down without one. */
  readonly severity?: Severity | 'accepted';
  /** The service that has the findings. For an address, it is the service on the route at which requests fail. */
  readonly service: string;
  readonly findings: readonly FindingName[];
  /** The number of the finding that causes the cell's harm. Absent until the check has ended. */
  readonly number?: number;
  /** Why it was not tested, or does not apply. */
  readonly reason?: string;
  /** Absent for a finding that follows from the file, and that no run shows. */
  readonly replay?: Replay;
}

export function gridCellOf(cell: Cell): GridCell {
  const { service, findings, verdict, reason, group, requests, downtime = 0 } = cell;
  const seconds = group === 'deploy' ? 0 : Math.ceil(requests?.silence ?? downtime);
  const severity = verdict === 'violated' && (cell.accepted ? 'accepted' : cell.severity);
  return {
    state: stateOf(cell, seconds),
    seconds,
    ...(severity && { severity }),
    service,
    findings,
    ...(reason !== undefined && { reason }),
  };
}

function stateOf({ verdict, harm, data, update, findings }: Cell, seconds: number): CellState {
  if (verdict === 'not tested' || verdict === 'not applicable') return verdict;
  if (data === 'lost') return 'data is lost';
  if (findings.includes('never-comes-up')) return 'stays down';
  if (harm !== undefined && harm !== 'down for a time') return harm;
  if (verdict === 'held' && update === 'paused') return 'update is paused';
  if (verdict === 'violated' && !hasSymptom(findings, 'lost requests')) return 'violated';
  if (seconds > 0) return 'down for a time';
  return verdict === 'violated' ? 'violated' : 'up';
}

export function isLasting(state: CellState | undefined): boolean {
  return state === 'stays down' || state === 'waits for its machine';
}

/** Both lists are ordered worst first. A cell that was not tested ranks as worse than one that has held. */
const severities = ['error', 'warning', 'accepted', undefined] as const;
const states: readonly CellState[] = [
  'data is lost',
  'stays down',
  'not tested',
  'waits for its machine',
  'update is paused',
  'unknown',
  'down for a time',
  'violated',
  'up',
  'not applicable',
];

export function worstCell(cells: readonly GridCell[]): GridCell | undefined {
  return cells.toSorted(
    (a, b) =>
      severities.indexOf(a.severity) - severities.indexOf(b.severity) ||
      states.indexOf(a.state) - states.indexOf(b.state) ||
      b.seconds - a.seconds,
  )[0];
}
