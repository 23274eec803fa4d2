// Explains a task that fails because its machine lacks a bind source, an image, registry credentials or memory.

import type { Service } from '../../../simulation/model/objects.ts';
import { loginCommand } from '../../fixes/forms.ts';
import { reservationsFor } from '../../fixes/remedies.ts';
import type { Loss } from '../../observe/cause/cause.ts';
import type { Lack } from '../../observe/cause/lacks.ts';
import type { UnpushedImage } from '../../observe/unpushed.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { Draft, PrintedStep } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { sendLogin, stepFor } from '../future/steps.ts';
import { testedRemedy } from '../future/trial.ts';
import { lackClause, lackDetails } from '../lack-text.ts';
import { linkAt } from '../origins/links.ts';
import { nodeRepairs } from '../placement/remedies.ts';
import type { RunRecord } from '../record.ts';

/** @param who the start of the summary line */
export function withLack(
  record: RunRecord,
  draft: Draft,
  service: Service,
  who: string | Message,
  { lack, task }: Loss & { kind: 'lack' },
): Draft {
  const details = lackDetails(lack, task);
  const clause = lackClause(lack, task, record.taskName(task));
  const link = linkAt(record.last, lack.machine, msg('sentences', [msg('sentence', clause), ...details]));
  const youCan = adviceFor(record, service, lack) ?? draft.youCan;
  // The line of a stopped update already has the reason.
  const lineHasReason =
    service.updateStatus !== undefined && !['updating', 'completed'].includes(service.updateStatus.state);
  const isUnpushed = lack.kind === 'image' && lack.unpushed !== undefined;
  return {
    ...draft,
    ...((isUnpushed || !lineHasReason) && { line: msg('because', who, clause) }),
    chain: details.length === 0 ? draft.chain : chainOf([...draft.chain, link]),
    ...(youCan && { youCan }),
  };
}

/** Undefined for a missing path, whose advice depends on the task's history (missing-source.ts). */
function adviceFor(record: RunRecord, service: Service, lack: Lack): readonly PrintedStep[] | undefined {
  if (lack.kind === 'image' && lack.unpushed)
    return pushRemedy(record, service, lack.unpushed) ?? [{ text: msg('pushElsewhere') }];
  if (lack.kind === 'credentials')
    return testedRemedy(record, [sendLogin(service)], { serviceId: service.id });
  if (lack.kind === 'path' || lack.kind === 'push') return undefined;
  const repairs = nodeRepairs(record, service);
  if (lack.kind === 'image') return testedRemedy(record, repairs, { serviceId: service.id });
  const steps = reservationsFor(lack.users, record.state()).map((remedy, i, all) => {
    const step = stepFor(record, remedy);
    // Detach all but the last command, because a service may converge only once the others have reservations too.
    return step && i < all.length - 1 ? { ...step, command: `${step.command} --detach` } : step;
  });
  // If the task has moved, first try to restore its old machine, because a reservation could leave the task pending.
  const hasMoved = lack.users[0]?.earlier !== undefined;
  return testedRemedy(record, hasMoved ? [...repairs, steps] : [steps], { serviceId: service.id });
}

/** Undefined for a name without a registry or a namespace, because nobody may push to Docker Hub's official images. */
function pushRemedy(
  record: RunRecord,
  service: Service,
  { name, machines: [host] }: UnpushedImage,
): readonly PrintedStep[] | undefined {
  if (!name.includes('/')) return undefined;
  const push = { text: msg('pushImage'), command: `docker push ${name}`, host };
  const withLogin = { ...push, command: `${loginCommand(name)} && ${push.command}` };
  return testedRemedy(record, [push, withLogin], { serviceId: service.id });
}
