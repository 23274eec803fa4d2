// Names a configuration mistake that keeps a task from ever running, such as a malformed health test, and suggests a
// fix. Docker's own messages show neither.

import { correctedTest, mistakeIn } from '../../../simulation/model/health-test.ts';
import type { ClosedPort, StartRefusal } from '../../../simulation/model/images/refusals.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import { quoted } from '../../base/shell-words.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { type Draft, type PrintedStep, sourceRule } from '../draft.ts';
import { serviceRemedy } from '../future/service-remedies.ts';
import { remedyStep } from '../future/steps.ts';
import { hasSteps, isFullRepair, testedRemedy } from '../future/trial.ts';
import type { Gap } from '../network/dependencies.ts';
import type { RunRecord } from '../record.ts';
import { refusalText } from '../refusal-text.ts';
import { withLack } from './lacks.ts';

/**
 * If a mistake has ended or blocks the slot's task, sets the draft's summary line and advice accordingly. A draft
 * without a full repair falls back on `serviceRemedy`.
 * @param who the start of the summary line
 */
export function withMistake(
  record: RunRecord,
  draft: Draft,
  service: Service,
  who: string | Message,
  gap: Gap,
): Draft {
  const found = namedMistake(record, draft, service, who, gap);
  // Prefer giving a machine what it lacks, which keeps the user's change, even if an update must then be resumed.
  const isEnough = gap.loss?.kind === 'lack' ? hasSteps : isFullRepair;
  if (found.isWell || isEnough(found.youCan)) return found;
  const general = serviceRemedy(record, service.id);
  const youCan = hasSteps(found.youCan) && !isFullRepair(general) ? undefined : general;
  return { ...found, ...(youCan && { youCan }) };
}

function namedMistake(
  record: RunRecord,
  draft: Draft,
  service: Service,
  who: string | Message,
  { loss, obstacle }: Gap,
): Draft {
  if (loss?.kind === 'lack') return withLack(record, draft, service, who, loss);
  if (loss?.kind === 'refusal') return withRefusal(draft, who, loss.task.spec.container.image, loss.refusal);
  const mistake =
    (obstacle?.kind === 'health check' ? obstacle.mistake : undefined) ??
    (loss?.kind === 'unhealthy' ? loss.mistake : undefined);
  if (mistake === undefined) return draft;
  return {
    ...draft,
    line: msg('because', who, msg('testMistake', mistake)),
    rule: sourceRule('R-O8', msg('ruleHealthTest')),
    youCan: healthTestRemedy(record, service) ?? [{ text: msg('testForms') }],
  };
}

/** Gives a draft the line and the advice for a well-known image that exits, or refuses connections. */
export function withRefusal(
  draft: Omit<Draft, 'line'>,
  who: string | Message,
  image: string,
  refusal: StartRefusal | ClosedPort,
): Draft {
  const { clause, remedies } = refusalText(image, refusal);
  return { ...draft, line: msg('because', who, clause), youCan: remedies.map((text) => ({ text })) };
}

/** Corrects a malformed health test. The test becomes a shell command, because `--health-cmd` accepts no other form. */
function healthTestRemedy(record: RunRecord, service: Service): readonly PrintedStep[] | undefined {
  const { test: given } = service.spec.task.container.healthCheck ?? {};
  const [type, ...words] = (given && mistakeIn(given) && correctedTest(given)) || [];
  if (words.length === 0) return undefined;
  const change = remedyStep(
    record,
    service,
    'correctTest',
    (type === 'CMD' ? words.map(quoted) : words).join(' '),
  );
  return testedRemedy(record, [change], { serviceId: service.id });
}
