// A probe evaluates one condition, such as `web.running >= 2`, against the simulated world of a session.
// Property monitors, `lab wait` and `lab expect` use probes. Most optional methods supply text for reports.

import type { Hop } from '../../../simulation/model/networking/traffic.ts';
import type { RecordedRequest } from '../../observe/outages/recorder.ts';
import type { PropertyCaveat } from '../result.ts';
import type { Operator } from './condition.ts';
import type { DataState } from './keeps-data.ts';
import type { RespondsState, SuccessState } from './requests.ts';
import type { StartupState } from './running.ts';
import type { SettledState } from './settled.ts';

/** What a probe is for: a property, which watches the whole run, or `lab wait` and `lab expect`. */
export type ProbeUse = Operator | 'command';

/** The saved state of a probe, as plain data. It lets a new probe continue in a copy of the world. */
export type ProbeState = RespondsState | SuccessState | DataState | StartupState | SettledState;

export interface Probe {
  /** What the probe remembers of the past. Absent if only the current state of the world matters. */
  readonly state?: ProbeState | undefined;
  /** What can change the value of the condition. Absent if any event can. */
  readonly inputs?: ProbeInputs | undefined;
  /**
   * The value of the condition, valid only while `unavailable` returns undefined. It must be cheap, because
   * it is called after every event that may change the value.
   */
  readonly holds: () => boolean;
  /** Describes the current state, for reports. */
  readonly found: () => string;
  /** The subject to pass to `lab explain` now, if the condition does not name that subject itself. */
  readonly subject?: () => string | undefined;
  /** For a condition in TypeScript: the names that it reads, such as those of services. */
  readonly reads?: () => readonly string[];
  /** The service at which the last failed request of the probe failed. */
  readonly brokenAt?: () => string | undefined;
  /** The hop at which that request failed, if it passed through another service. */
  readonly hop?: () => Hop | undefined;
  /** Why the condition cannot be evaluated now, for example while no manager runs. It is then not true. */
  readonly unavailable?: () => string | undefined;
  /** Why the current value proves nothing. A property that would fail now is reported as `not tested`. */
  readonly untested?: () => string | undefined;
  /** While the condition is false: describes a part of it that is true, which `never` does not catch. */
  readonly truePart?: () => string | undefined;
  /** The value without the containers that were told to stop; undefined if the condition counts none now. */
  readonly holdsWithoutStopping?: () => boolean | undefined;
  /** Why the condition cannot become true, whatever happens to the machines. */
  readonly impossible?: () => string | undefined;
  /** Why the condition will not become true unless a user intervenes. */
  readonly stuck?: () => string | undefined;
  /** Whether the condition needs nothing but time to become true. */
  readonly isOnItsWay?: () => boolean;
  /** What keeps the condition false, if that is more informative than `found`. */
  readonly blocker?: () => string | undefined;
  /** Why the property is violated if the run ends now, although the condition is true. */
  readonly unconfirmed?: () => string | undefined;
  /** An assumption on which the values so far depend. */
  readonly assumes?: () => string | undefined;
  /** Caveats for the report: what the values so far do not cover. */
  readonly caveats?: () => readonly PropertyCaveat[];
  /** Set for an invariant, which must hold from the moment at which it is stated. */
  readonly hasNoStartup?: true;
  /** Set if the condition is known to have been true before the probe was created. */
  readonly hasHeld?: boolean;
  /** Ends the grace period for a service that has not started yet. */
  readonly endStartup?: () => void;
  /** For a condition that is measured by sending requests. The probe sends them from its creation on. */
  readonly measurement?: Measurement;
}

/** Everything other than faults that can change `holds` and `unavailable`. A monitor skips all other events. */
export interface ProbeInputs {
  readonly source: ChangeSource;
  /** Up to this virtual time, in microseconds, the passing of time alone does not change the probe. */
  sleepsUntil: number;
}

/** Probes that depend on the same thing share its source, which is then read only once after an event. */
export interface ChangeSource {
  /** Increases with every change. */
  readonly version: number;
}

export function inputsOf(source: ChangeSource): ProbeInputs {
  return { source, sleepsUntil: Number.POSITIVE_INFINITY };
}

interface Measurement {
  /** Why the requests so far are too few for a verdict. More time will supply them. */
  readonly incomplete: () => string | undefined;
  /** Whether the value shows the effect of the last fault, and no recent failure puts it in doubt. */
  readonly isCurrent: () => boolean;
  /** Ended requests, if the condition's outages consist of failed requests. The probe appends, the monitor removes. */
  readonly ended?: RecordedRequest[];
  readonly stop: () => void;
}

export function isTrue(probe: Probe): boolean {
  return probe.unavailable?.() === undefined && probe.holds();
}

/** Why a condition is not true, in words. */
export function whyFalse(probe: Probe): string {
  return probe.unavailable?.() ?? probe.blocker?.() ?? probe.found();
}
