// Condenses the trials of one service in one trial group into a cell of the table.

import { type Harm, worstHarm } from '../../../lab/observe/harm.ts';
import type { UpdateState } from '../../../simulation/model/state.ts';
import { hasSymptom } from '../../project/load/finding-records.ts';
import { inEnglish } from '../catalogue/message.ts';
import type { Cell, Measurements, TrialGroup } from '../result.ts';
import { missingPath } from './paths.ts';
import { waitsForMachine } from './recovery.ts';
import { isViolation, type Judgement, type ServiceTrial, type Untested } from './violation.ts';

/** @param subjects the trials in which the service was observed */
export function cellOf(
  service: string,
  group: TrialGroup,
  judgements: readonly Judgement[],
  subjects: readonly ServiceTrial[] = [],
): Cell {
  const findings = [...new Set(judgements.filter(isViolation).map(({ name }) => name))];
  const untested = judgements.flatMap((each) => (each === undefined || isViolation(each) ? [] : [each]));
  const isLost = hasSymptom(findings, 'lost data');
  return {
    service,
    group,
    ...(findings.length > 0 ? { verdict: 'violated' } : withoutFinding(untested)),
    findings,
    ...(subjects.length > 0 && measurementsOf(subjects, isLost)),
  };
}

function withoutFinding(
  untested: readonly Untested[],
): Pick<Cell, 'verdict' | 'reason' | 'reasonMessage' | 'isBlocked'> {
  const worst =
    untested.find(({ kind }) => kind === undefined) ??
    untested.find(({ kind }) => kind === 'blocked') ??
    untested[0];
  if (worst === undefined) return { verdict: 'held' };
  const { kind } = worst;
  const reason = { reason: inEnglish(worst.reason), reasonMessage: worst.reason };
  if (kind === 'not applicable') return { verdict: kind, ...reason };
  return { verdict: 'not tested', ...reason, ...(kind === 'blocked' && { isBlocked: true }) };
}

function measurementsOf(subjects: readonly ServiceTrial[], isLost: boolean): Measurements {
  const seen = subjects.map((subject) => subject.seen);
  const [requests] = seen.flatMap((each) => each.requests ?? []).sort((a, b) => b.silence - a.silence);
  const isBack = seen.every(({ backAfter }) => backAfter !== undefined);
  const hasData = subjects.some(({ service }) => service.storage.some(({ holdsData }) => holdsData));
  const harm = worstHarm(subjects.map(harmOf));
  const update = subjects.find(({ trial }) => /image|update/.test(trial.group))?.seen.update;
  return {
    ...(harm && { harm }),
    ...(requests && { requests }),
    downtime: Math.max(...seen.map(({ downtime }) => downtime)),
    ...(seen.some(({ shortfall }) => shortfall?.ready === 0) && { staysSilent: true }),
    ...(subjects.some(waitsForMachine) && { waitsForMachine: true }),
    ...(isBack && { backAfter: Math.max(...seen.map(({ backAfter = 0 }) => backAfter)) }),
    ...((isLost || hasData) && { data: isLost ? 'lost' : 'kept' }),
    ...(update !== undefined && { update: updateEnd(update) }),
  };
}

function updateEnd(state: UpdateState): NonNullable<Measurements['update']> {
  if (state === 'updating' || state === 'rollback_started') return 'never ended';
  if (state === 'rollback_completed') return 'rolled back';
  return state === 'completed' ? 'completed' : 'paused';
}

/** The harm to a service, corrected for bind mounts, whose sources exist on every machine only in the trials. */
function harmOf(subject: ServiceTrial): Harm | undefined {
  const { service, seen } = subject;
  if (missingPath(subject) === undefined) return seen.harm;
  return new Set(service.hosts).size === 1 ? 'stays down' : undefined;
}
