// Why a user may ask about a service that is well: it was down, a preference has no effect, or a name is ambiguous.

import type { Service } from '../../../simulation/model/objects.ts';
import { isTerminal, TaskState } from '../../../simulation/model/state.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { causesOf } from '../causes/causes.ts';
import { linkAt } from '../causes/links.ts';
import { originLinks } from '../causes/origins.ts';
import type { ChainLink, Diagnosis } from '../diagnosis.ts';
import { chainOf, isUserCause } from '../explanation.ts';
import { runsNewTask, verifiedSteps } from '../future/advice.ts';
import { explainSharedName, sharedNameAround, sharingClause } from '../network/service-names.ts';
import { returnLinks } from '../nodes/node.ts';
import { duration, fitLine } from '../phrases.ts';
import { missedPreference } from '../placement/near-misses.ts';
import type { RunRecord } from '../record.ts';
import { findTask } from '../tasks/task.ts';
import type { Outage } from './outage-history.ts';

/** @param well the diagnosis of the present, which has found nothing wrong */
export function withHindsight(
  record: RunRecord,
  service: Service,
  summary: Message,
  well: Diagnosis,
): Diagnosis {
  const chain = [...absenceLinks(record, well), ...well.chain];
  const outage = lastOutageOf(record, service);
  if (outage !== undefined) {
    const { start, end } = outage;
    const causes = outageCauses(record, outage);
    return {
      ...well,
      line: msg('recovered', summary, duration(end.event.at - start.event.at)),
      chain: chainOf([...causes, ...chain.filter(({ at }) => at >= (causes[0]?.at ?? 0))]),
      isNoteworthy: true,
    };
  }
  const slip = missedPreference(record, service);
  if (slip !== undefined) {
    const youCan = verifiedSteps(record, [slip.correction], runsNewTask(record, service.id));
    return {
      ...well,
      line: msg('but', summary, msg('preferenceIgnored', slip.written)),
      chain: chainOf([...chain, linkAt(record.last, 'scheduler', slip.sentence)]),
      ...(youCan && { youCan }),
      isNoteworthy: true,
    };
  }
  const shared = sharedNameAround(record, service);
  if (shared === undefined) return { ...well, chain: chainOf(chain) };
  const name = explainSharedName(record, shared);
  return {
    ...name,
    subject: well.subject,
    line: fitLine(msg('but', summary, sharingClause(shared)), name.line),
    chain: chainOf([...chain, ...name.chain.slice(-1)]),
    isWell: true,
    isNoteworthy: true,
  };
}

/** The gap of a stop-first update does not count: the service's definition asks for it. */
export function lastOutageOf(record: RunRecord, { id }: Service): Outage | undefined {
  const isUpdateGap = ({ start, end }: Outage) =>
    record.updates.some(
      ({ at, update }) =>
        at <= start.event.at && update.made.has(end.task.id) && !update.made.has(start.task.id),
    );
  return record.outages.ended.findLast(
    (outage) => outage.start.task.serviceId === id && !isUpdateGap(outage),
  );
}

function outageCauses(record: RunRecord, { start: { event, task }, end }: Outage): readonly ChainLink[] {
  const isInput = event.cause === 0;
  if (isInput || task.id === end.task.id) return originLinks(record, event);
  const ended = findTask(record, task.id).find(
    ({ event: change }) =>
      change.action === 'remove' ||
      change.after.desiredState > TaskState.Running ||
      isTerminal(change.after.status.state),
  );
  return ended === undefined ? originLinks(record, event) : causesOf(record, ended);
}

/** If a chain has the return of a node, why that node was away. */
function absenceLinks(record: RunRecord, { chain }: Diagnosis): readonly ChainLink[] {
  return record
    .changesOf('node')
    .filter(({ event }) => event.action === 'update' && event.before.status.state === 'down')
    .filter(({ seq }) => chain.some(({ event }) => event === seq))
    .flatMap((change) => returnLinks(record, change).filter(isUserCause));
}
