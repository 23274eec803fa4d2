// The flags of `swarmlab campaign` and `swarmlab self-test`.

import { asUsageError } from '../../../lab/base/failure.ts';
import { checkProperty } from '../../../lab/properties/conditions/parse.ts';
import { parseFaultKind } from '../../../lab/session/faults/schedule.ts';
import type { CampaignOptions } from '../../../tools/campaign/spec.ts';
import type { SourceOptions } from '../../../tools/project/load/files.ts';
import { type FaultOptions, parseDurationRange } from '../../../tools/search/fault-options.ts';
import type { HtmlFlags } from '../html-file.ts';
import type { SweepFlags } from '../run-sweep.ts';
import type { ReportFlags } from './report.ts';

interface FaultFlags extends Pick<FaultOptions, 'concurrent' | 'rounds' | 'targets' | 'spare' | 'by'> {
  readonly faultKinds?: readonly string[];
  readonly faultDuration?: string;
}

export interface CampaignFlags extends ReportFlags, HtmlFlags, SweepFlags, FaultFlags, SourceOptions {
  readonly vary?: readonly string[];
  readonly property?: readonly string[];
  readonly seeds: readonly string[];
  /** Runs the seeds 1, 2, 3 and so on for this wall-clock time, in milliseconds, instead of `seeds`. */
  readonly for?: number;
  readonly invariants?: boolean;
}

/** @throws UsageError for a malformed property, an unknown kind of fault or a malformed duration */
export function campaignOptionsOf(flags: Omit<CampaignFlags, 'seeds'>): CampaignOptions {
  const { property: properties = [], invariants = false } = flags;
  const faults = asUsageError(() => faultOptionsOf(flags));
  for (const line of properties) asUsageError(() => checkProperty('--property', line));
  return { properties, faults, invariants };
}

function faultOptionsOf(flags: FaultFlags): FaultOptions {
  const { faultKinds: kinds, faultDuration: duration, concurrent, rounds, targets, spare, by } = flags;
  if (duration !== undefined) parseDurationRange('--fault-duration', duration);
  return {
    ...(kinds && { kinds: kinds.map((kind) => parseFaultKind('each of --fault-kinds', kind)) }),
    ...(duration !== undefined && { duration }),
    ...(concurrent !== undefined && { concurrent }),
    ...(rounds !== undefined && { rounds }),
    ...(targets && { targets }),
    ...(spare && { spare }),
    ...(by !== undefined && { by }),
  };
}
