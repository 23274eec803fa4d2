// Tells a service that keeps failing a share of its requests from one that has an outage, or is getting over
// a lost machine.

import { second } from '../../../simulation/model/duration.ts';
import type { Batch } from '../../observe/client.ts';
import type { Spread } from './service-client.ts';

/**
 * A series is persistent once failures have come back this often, and for this long. Gossip drops a lost
 * machine sooner.
 */
const persistence = { relapses: 4, time: 30 * second };
/** The bounds of the number of consecutive successes that end a series. */
const successesToEnd = { min: 30, max: 120 };

interface Series {
  sent: number;
  failed: number;
  /** Successes since the last failure. */
  streak: number;
  /** When a request first succeeded again; undefined before that. */
  recoveredAt: number | undefined;
  /** How often a failure has followed a success. */
  relapses: number;
  isPersistent: boolean;
}

export interface FailureSeriesState {
  series?: Series | undefined;
  hasStarted: boolean;
  machines: number;
}

export class FailureSeries {
  readonly state: FailureSeriesState;

  constructor(state: FailureSeriesState = { hasStarted: false, machines: 0 }) {
    this.state = state;
  }

  /** Whether a request has failed so recently that more may follow. */
  get isOpen(): boolean {
    return this.state.series !== undefined;
  }

  get isPersistent(): boolean {
    return this.state.series?.isPersistent === true;
  }

  get summary(): string {
    return `${this.state.series?.failed ?? 0} of the last ${this.state.series?.sent ?? 0} requests failed`;
  }

  add({ sentAt, failure }: Batch, { machines, containers }: Spread): void {
    this.state.hasStarted ||= failure === undefined;
    if (machines !== this.state.machines) this.#excuse();
    this.state.machines = machines;
    if (failure !== undefined && this.state.hasStarted)
      this.state.series ??= {
        sent: 0,
        failed: 0,
        streak: 0,
        recoveredAt: undefined,
        relapses: 0,
        isPersistent: false,
      };
    const series = this.state.series;
    if (series === undefined) return;
    series.sent += 1;
    if (failure === undefined) {
      series.recoveredAt ??= sentAt;
      series.streak += 1;
      // Each machine takes the containers in turn, so this many requests try every path.
      const needed = Math.min(Math.max(machines * containers, successesToEnd.min), successesToEnd.max);
      if (series.streak >= needed) this.state.series = undefined;
      return;
    }
    series.failed += 1;
    if (series.streak === 0) return;
    series.streak = 0;
    series.relapses += 1;
    series.isPersistent ||=
      series.relapses >= persistence.relapses && sentAt - (series.recoveredAt ?? sentAt) >= persistence.time;
  }

  /** Each machine that is lost or returns may cost some requests. That does not explain why most of them fail. */
  #excuse(): void {
    const series = this.state.series;
    if (series !== undefined && !series.isPersistent && series.failed * 2 <= series.sent)
      this.state.series = undefined;
  }
}
