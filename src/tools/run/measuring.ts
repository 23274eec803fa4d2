// Adds measurements to a workload, and reads a run's measurements as plain data that can be sent between processes.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { groupsOf } from '../../lab/base/groups.ts';
import type { RequestCounts } from '../../lab/observe/outages/recorder.ts';
import { measuredProperty } from '../../lab/operations/measure.ts';
import type { Property } from '../../lab/properties/conditions/condition.ts';
import type { Measurement } from '../../lab/properties/meter.ts';
import type { CustomProperty } from '../../lab/properties/stated-property.ts';
import type { Session } from '../../lab/session/session.ts';
import type { Workload } from './workload.ts';

export interface FinalMeasurement extends Measurement {
  /** Only for `responds`: the requests of all its outages together. */
  readonly requests?: RequestCounts;
}

export type Reading = FinalMeasurement | { readonly condition: string; readonly problem: string };

/** @throws ScenarioFailure that names the place of a malformed condition, such as a flag */
export function parseMeasured(place: string, text: string): Property {
  try {
    return measuredProperty([text]);
  } catch (error) {
    throw error instanceof ScenarioFailure ? new ScenarioFailure(`${place}: ${error.message}`) : error;
  }
}

/**
 * Returns the workload with these measurements running from its start.
 * @param project the project that the workload deploys, whose services may have short names
 */
export function measuring(
  workload: Workload,
  properties: readonly (Property | CustomProperty)[],
  project?: { measured(property: Property): Property },
): Workload {
  const measured = properties.map((each) => ('condition' in each && project ? project.measured(each) : each));
  return {
    ...workload,
    start: (session, io) => {
      for (const property of measured) session.properties.measure(property).record();
      return workload.start(session, io);
    },
  };
}

/** The readings of a session's measurements. Each reading has a unique `condition`. */
export function readingsOf({ properties }: Session): readonly Reading[] {
  return groupsOf(properties.meters, ({ stated }) => stated.property.text).flatMap((alike) => {
    const { property } = alike[0].stated;
    // The first measurement of a built-in condition covers the later ones. Functions with one name may differ.
    return ('condition' in property ? [alike[0]] : alike).map((meter, i) => {
      const { problem } = meter;
      const condition = i === 0 ? property.text : `${property.text} (${i + 1})`;
      if (problem !== undefined) return { condition, problem };
      const measurement = meter.read();
      const countsRequests = 'condition' in property && property.condition.kind === 'responds';
      return { ...measurement, condition, ...(countsRequests && { requests: requestsOf(measurement) }) };
    });
  });
}

function requestsOf({ outages }: Measurement): RequestCounts {
  const sum = (key: keyof RequestCounts): number =>
    outages.reduce((total, { requests }) => total + (requests?.[key] ?? 0), 0);
  return { failed: sum('failed'), sent: sum('sent') };
}
