// The grid of results in the full report: a row for each service, and a column for each kind of trial.

import { groupsOf } from '../../../lab/base/groups.ts';
import type { Grid, GridCell } from '../../report/report.ts';
import type { Mark } from '../catalogue/en/report.ts';
import type { Catalogue } from '../catalogue/english.ts';
import type { Finding } from '../finding.ts';
import { findingsOfCell } from '../grid/cell-finding.ts';
import { gridCellOf } from '../grid/grid-cell.ts';
import type { Cell, StackResult } from '../result.ts';
import { shownCells } from './content.ts';

const explainedMarks = ['slow', 'waits', 'paused', 'down', 'FAIL', 'WARN', '-', 'n/a'] as const;

export function resultGrid(result: StackResult, t: Catalogue): Grid {
  const cells = shownCells(result).map((cell) => {
    const [mark, number = 0] = markOf(cell, result.findings);
    return { ...cell, mark, text: t.cell(mark, number) };
  });
  const legend = explainedMarks.filter((mark) => cells.some((cell) => cell.mark === mark));
  return {
    kind: 'grid',
    columns: [...new Set(cells.map(({ group }) => group))].map((group) => t.column(group)),
    items: groupsOf(cells, ({ service }) => service).map((row) => ({
      name: row[0].service || t.wholeSwarm(),
      cells: row.map((cell) => ({ text: cell.text, ...lookOf(cell) })),
    })),
    legend: t.sentences(legend.map((mark) => t.sentence(t.legend(mark)))),
  };
}

/** @returns the kind of text in a cell, with the number of its finding or the seconds of its outage */
function markOf(cell: Cell, findings: readonly Finding[]): readonly [Mark, number?] {
  const { group, verdict, severity, requests, downtime = 0 } = cell;
  if (verdict === 'not tested') return ['-'];
  if (verdict === 'not applicable') return ['n/a'];
  if (cell.accepted) return ['accepted'];
  if (verdict === 'violated') {
    const named = findingsOfCell(gridCellOf(cell), findings).find(
      ({ finding }) => finding.severity === severity,
    );
    return [severity === 'warning' ? 'WARN' : 'FAIL', named?.number ?? 0];
  }
  if (cell.waitsForMachine) return ['waits'];
  if (group === 'bad image' && cell.staysSilent) return ['down'];
  if (cell.update === 'paused') return ['paused'];
  const lost = Math.ceil(requests?.silence ?? downtime);
  return lost === 0 || group === 'deploy' ? ['ok'] : ['slow', lost];
}

function lookOf({ verdict, severity, staysSilent, waitsForMachine, update }: Cell): Omit<GridCell, 'text'> {
  if (verdict === 'not applicable') return {};
  if (verdict === 'not tested') return { tone: 'unknown' };
  if (verdict === 'violated') return { tone: severity === 'error' ? 'bad' : 'partial', sign: '✕' };
  // These cells have no finding, because the stack file asks for this behaviour. But the service is not
  // healthy either.
  if (staysSilent || waitsForMachine || update === 'paused') return { tone: 'partial', sign: '!' };
  return { tone: 'good', sign: '✓' };
}
