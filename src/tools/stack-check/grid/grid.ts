// Builds the grid of a stack check, with a row for each address or service and a column for each failure. The grid
// grows with each trial (one simulated failure or update) that ends.

import { hasSymptom } from '../../project/load/finding-records.ts';
import { addressesOf, indispensable } from '../../project/routes/addresses.ts';
import { ownServices } from '../../project/services/services.ts';
import type { Catalogue } from '../catalogue/english.ts';
import type { StackResult, TrialGroup } from '../result.ts';
import type { TrialSetting } from '../trials/run-trials.ts';
import type { TrialResult } from '../trials/strategy.ts';
import { findingsOfCell } from './cell-finding.ts';
import { type GridCell, gridCellOf, isLasting, worstCell } from './grid-cell.ts';
import { type JudgedTrial, judgeTrial } from './judged-trial.ts';

export interface Grid {
  /** The report's table of addresses, but with a column for the loss of each machine, and one for a new image. */
  readonly byMachine: GridTable;
  /** The table of services in the report. */
  readonly byGroup: GridTable;
}

export interface GridTable {
  readonly columns: readonly Column[];
  readonly rows: readonly GridRow[];
}

export interface Column {
  readonly group: TrialGroup;
  /** The machine that the trials affect. Default: the worst result of all machines. */
  readonly machine?: string;
}

export interface GridRow {
  readonly kind: 'address' | 'service';
  /** Empty for the swarm itself. */
  readonly name: string;
  /** One for each column. Undefined while its trials have not run. */
  readonly cells: readonly (GridCell | undefined)[];
}

/** The groups whose trials depend on the results of others, so that they are complete only at the end. */
const growingGroups: readonly TrialGroup[] = ['engine restart', 'rebooted'];

export class GridBuilder {
  /** The result of the trial without a fault, by setting. A second setting is a swarm with repaired findings. */
  readonly #deployments = new Map<TrialSetting, TrialResult>();
  readonly #trials: JudgedTrial[] = [];
  readonly #repaired: JudgedTrial[] = [];

  readonly #catalogue: Catalogue;

  /** @param catalogue the language of the cells' reasons */
  constructor(catalogue: Catalogue) {
    this.#catalogue = catalogue;
  }

  get #setting(): TrialSetting | undefined {
    const [first] = this.#deployments.keys();
    return first;
  }

  /** Adds the result of a trial. Pass it as `onResult` of the check. */
  add(result: TrialResult, setting: TrialSetting): void {
    const deployment = this.#deployments.get(setting) ?? result;
    this.#deployments.set(setting, deployment);
    (setting === this.#setting ? this.#trials : this.#repaired).push(
      judgeTrial(result, deployment, setting, this.#catalogue),
    );
  }

  /** The share of the planned trials that have ended, from 0 to 1. */
  get progress(): number {
    return Math.min(1, this.#trials.length / (this.#setting?.planned.length ?? 1));
  }

  /** @param result once the check has ended */
  grid(result?: StackResult): Grid {
    const { settled, planned = [] } = this.#setting ?? {};
    const { services = [], session } = settled ?? {};
    const groups = [...new Set((result?.cells ?? planned).map(({ group }) => group))];
    const machines = groups.includes('machine lost') ? (session?.swarm.machines ?? []) : [];
    const table = (columns: readonly Column[], rows: readonly Omit<GridRow, 'cells'>[]): GridTable => ({
      columns,
      rows: rows
        .map((row) => ({ ...row, cells: columns.map((column) => this.#cell(row, column, result)) }))
        .filter(({ name, cells }) => name !== '' || cells.some((cell) => cell?.severity !== undefined)),
    });
    const serviceRows = [...ownServices(services).map(({ name }) => name), ''].map(
      (name) => ({ kind: 'service', name }) as const,
    );
    const addressRows = addressesOf(services).map(
      ({ address }) => ({ kind: 'address', name: address }) as const,
    );
    return {
      byMachine: table(
        [
          ...machines.map(({ name }): Column => ({ group: 'machine lost', machine: name })),
          { group: 'new image' },
        ],
        [...addressRows, ...serviceRows],
      ),
      byGroup: table(
        groups.map((group) => ({ group })),
        serviceRows,
      ),
    };
  }

  #cell({ kind, name }: Omit<GridRow, 'cells'>, column: Column, result?: StackResult): GridCell | undefined {
    const cell =
      kind === 'address' ? this.#addressCell(name, column, result) : this.#serviceCell(name, column, result);
    if (result === undefined) return cell;
    if (cell === undefined) return { state: 'not tested', seconds: 0, service: name, findings: [] };
    const trials = within(column, [...this.#trials, ...this.#repaired]).map(({ trial }) => trial.name);
    const [named] = findingsOfCell(cell, result.findings, trials);
    if (named === undefined) return cell;
    const { number, finding, explainsHarm } = named;
    return { ...cell, number, severity: finding.severity, state: explainsHarm ? cell.state : 'violated' };
  }

  /** Update trials for an address skip proxies and databases, so add the harm from their own updates. */
  #addressCell(address: string, column: Column, result?: StackResult): GridCell | undefined {
    const measured = this.#measuredCell(address, column, result);
    const known = addressesOf(this.#setting?.settled.services ?? []).find((each) => each.address === address);
    if (column.group !== 'new image' || known === undefined) return measured;
    const harmed = known.route
      .flatMap(({ name }) => this.#serviceCell(name, column, result) ?? [])
      .filter(
        ({ state, service }) =>
          state === 'data is lost' || (isLasting(state) && indispensable(known).includes(service)),
      )
      .map((cell) => ({ ...cell, seconds: measured?.seconds ?? 0 }));
    return worstCell([...(measured ? [measured] : []), ...harmed]);
  }

  #measuredCell(address: string, column: Column, result?: StackResult): GridCell | undefined {
    const cells = within(column, this.#trials).flatMap(({ addresses }) => addresses.get(address) ?? []);
    const cell = this.#trials[0]?.addresses.get(address) ?? this.#worstSoFar(cells, column, result);
    if (cell?.state !== 'down for a time') return cell;
    const seconds = Math.max(...cells.map((each) => each.seconds));
    // An update is measured at the address in one trial, and judged for its service in another.
    const own = this.#serviceCell(cell.service, column, result);
    const isBlamed = cell.severity === undefined && hasSymptom(own?.findings ?? [], 'lost requests');
    return { ...cell, ...(isBlamed && own), state: cell.state, seconds };
  }

  #serviceCell(service: string, column: Column, result?: StackResult): GridCell | undefined {
    const cellsIn = (trials: readonly JudgedTrial[]) =>
      within(column, trials).flatMap(({ services }) => services.get(service) ?? []);
    const [own, repaired] = [cellsIn(this.#trials), cellsIn(this.#repaired)];
    const reported = result?.cells.find((cell) => cell.service === service && cell.group === column.group);
    // For a single machine, ignore the trials of a repaired swarm, which has other machines or other tasks on them.
    if (reported === undefined || column.machine !== undefined) return this.#worstSoFar(own, column, result);
    const cell = gridCellOf(reported);
    // The longest outage of a column and its finding may come from different trials. The report may have
    // joined the findings of two trials under one name.
    const showing = [...own, ...repaired].filter(
      ({ findings, replay }) => replay !== undefined && (cell.findings.length === 0 || findings.length > 0),
    );
    const { replay } =
      worstCell(showing.filter(({ state }) => state === cell.state)) ?? worstCell(showing) ?? {};
    return { ...cell, ...(replay && { replay }) };
  }

  /** A finding is shown at once. That a service has held is known only after all trials of the column. */
  #worstSoFar(cells: readonly GridCell[], column: Column, result?: StackResult): GridCell | undefined {
    const worst = worstCell(cells);
    const planned = within(column, this.#setting?.planned.map((trial) => ({ trial })) ?? []);
    const isComplete =
      !growingGroups.includes(column.group) && within(column, this.#trials).length >= planned.length;
    return result !== undefined || isComplete || worst?.severity !== undefined ? worst : undefined;
  }
}

function within<T extends Pick<JudgedTrial, 'trial'>>(
  { group, machine }: Column,
  all: readonly T[],
): readonly T[] {
  return all.filter(
    ({ trial }) => trial.group === group && (machine === undefined || trial.touched.includes(machine)),
  );
}
