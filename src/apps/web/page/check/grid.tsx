// A table with the results of `swarmlab check`: a row for each service or address, and a column for each kind of
// failure. A cell is a button that replays its trial (the simulated failure), if it has one.

import type { JSX } from 'preact';
import type { Column, Grid, GridRow, GridTable } from '../../../../tools/stack-check/grid/grid.ts';
import type { GridCell } from '../../../../tools/stack-check/grid/grid-cell.ts';
import { texts } from '../texts/texts.ts';
import { play } from './run.ts';

type Tone = 'error' | 'warning' | 'down' | 'expected' | 'held' | 'untested' | 'none';

/**
 * Symbols, so that no result depends on colour alone. A tick means that nothing failed, so an expected outage has none.
 */
const signs: Readonly<Record<Tone, string>> = {
  error: '✕',
  warning: '✕',
  down: '!',
  expected: '',
  held: '✓',
  untested: '?',
  none: '',
};

function toneOf({ state, severity }: GridCell): Tone {
  if (severity !== undefined) return severity === 'accepted' ? 'down' : severity;
  if (state === 'not tested' || state === 'unknown') return 'untested';
  if (state === 'not applicable') return 'none';
  if (state === 'down for a time') return 'expected';
  return state === 'up' ? 'held' : 'down';
}

/** Explains the kinds of cell that the grid has, other than those that have held. */
export function Legend({ grid }: { readonly grid: Grid }): JSX.Element {
  const t = texts.value.check;
  const cells = [grid.byMachine, grid.byGroup].flatMap(({ rows }) => rows.flatMap((row) => row.cells));
  const tones = new Set(cells.map((cell) => cell && toneOf(cell)));
  const explained = (['error', 'warning', 'down', 'expected', 'untested'] as const).filter((tone) =>
    tones.has(tone),
  );
  return (
    <dl class="check-legend">
      {explained.flatMap((tone) => [
        <dt key={tone} class={`outcome is-${tone}`}>
          {signs[tone]} {t.legend[tone].name}
        </dt>,
        <dd key={`${tone} means`}>{t.legend[tone].meaning}</dd>,
      ])}
    </dl>
  );
}

interface TableProps {
  readonly title: string;
  /** Follows the title. */
  readonly hint?: string;
  readonly table: GridTable;
  /** Whether the missing cells will still come. */
  readonly isRunning: boolean;
}

export function Table({ title, hint, table: { columns, rows }, isRunning }: TableProps): JSX.Element {
  const t = texts.value.check;
  const machines = columns.filter(({ machine }) => machine !== undefined).length;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard.
    <section class="failures" aria-label={title} tabIndex={0}>
      <header>
        <h3>{title}</h3> <p class="soft">{hint}</p>
      </header>
      <table>
        <thead>
          <tr>
            <td />
            {columns.map(({ group, machine }) => (
              <th key={machine ?? group} scope="col">
                {machine === undefined ? t.groups[group] : t.lost(machine)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, i) => (
            <tr
              key={`${row.kind} ${row.name}`}
              class={i > 0 && rows[i - 1]?.kind !== row.kind ? 'first' : ''}
            >
              <th scope="row">
                {row.kind === 'address' ? <code>{row.name}</code> : row.name || t.swarm}
                <RedCells row={row} />
              </th>
              {columns.map((column, j) => (
                <td key={column.machine ?? column.group} class={j > 0 && j === machines ? 'first' : ''}>
                  <Cell row={row} column={column} cell={row.cells[j]} isRunning={isRunning} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

/** The number of a row's cells with an error or a warning. It stays in view while the cells scroll. */
function RedCells({ row: { cells } }: { readonly row: GridRow }): JSX.Element | null {
  const { length } = cells.filter((cell) => cell?.severity === 'error' || cell?.severity === 'warning');
  if (length === 0) return null;
  return (
    <small class="red-cells" aria-hidden="true">
      {signs.error} {texts.value.check.redCells(length)}
    </small>
  );
}

interface CellProps extends Pick<TableProps, 'isRunning'> {
  readonly row: GridRow;
  readonly column: Column;
  readonly cell: GridCell | undefined;
}

function Cell({ row, column: { group, machine }, cell: known, isRunning }: CellProps): JSX.Element {
  const t = texts.value.check;
  if (known === undefined && isRunning)
    return (
      <span class="outcome is-open">
        <span class="unseen">{t.pending}</span>
      </span>
    );
  const cell: GridCell = known ?? { state: 'not tested', seconds: 0, service: row.name, findings: [] };
  const { state, severity, replay, reason } = cell;
  const tone = toneOf(cell);
  const details = detailsOf(cell, row);
  const look = `outcome is-${tone}${state === 'data is lost' && tone !== 'down' ? ' is-lost' : ''}`;
  const content = (
    <>
      <span>
        <span aria-hidden="true">{signs[tone]} </span>
        {outcomeOf(cell)}
      </span>{' '}
      {details.length > 0 && <small>{details.join(' · ')}</small>}
    </>
  );
  if (replay === undefined || tone === 'untested' || tone === 'none')
    return (
      <span class={look} title={severity === undefined ? reason : t.noReplay}>
        {content}
      </span>
    );
  const failure = machine === undefined ? t.groups[group] : t.lost(machine);
  return (
    <button
      type="button"
      class={look}
      title={t.playCell(row.name || t.swarm, failure)}
      onClick={() => play(replay, failure)}
    >
      {content}
    </button>
  );
}

/**
 * The main text of a cell. An outage with a finding is labelled as avoidable, because its length is not the problem.
 */
function outcomeOf({ state, seconds, isSpan, severity }: GridCell): string {
  const t = texts.value.check;
  if (state !== 'down for a time') return t.states[state];
  if (severity !== undefined) return t.avoidable;
  return isSpan ? t.backIn(seconds) : t.downFor(seconds);
}

function detailsOf(
  { state, seconds, severity, number, service }: GridCell,
  { kind }: GridRow,
): readonly string[] {
  const t = texts.value.check;
  if (state === 'unknown') return [t.behind(service)];
  if (state === 'up' || state === 'not tested' || state === 'not applicable') return [];
  const isBrief = state === 'down for a time';
  if (isBrief && severity === undefined) return [t.legend.expected.name];
  return [
    ...(isBrief ? [t.seconds(seconds)] : []),
    ...(kind === 'address' ? [service] : []),
    ...(severity === undefined ? [] : [[t.severities[severity], number].join(' ').trim()]),
  ];
}
