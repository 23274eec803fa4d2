// Names a mistake that keeps a task from ever running, and its repair. Docker's own messages show neither.

import { withPushed } from '../../../simulation/agent/registry.ts';
import { registryHost } from '../../../simulation/cluster/shape.ts';
import { correctedTest, mistakeIn } from '../../../simulation/model/health-test.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import { quoted } from '../../base/shell-words.ts';
import { edits } from '../../fixes/catalogue.ts';
import type { Loss, Obstacle } from '../../observe/cause/cause.ts';
import type { UnpushedImage } from '../../observe/unpushed.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { lossClause } from '../cause-text.ts';
import type { Draft, Fix } from '../draft.ts';
import { changeService } from '../future/advice.ts';
import { type Advice, verifiedAdvice } from '../future/trial.ts';
import type { RunRecord } from '../record.ts';

/**
 * Gives a draft the line and the advice for a mistake, if the loss or the obstacle of a slot is one.
 * @param who what the line starts with
 */
export function withMistake(
  record: RunRecord,
  draft: Draft,
  service: Service,
  who: string | Message,
  { loss, obstacle }: { readonly loss?: Loss; readonly obstacle?: Obstacle },
): Draft {
  if (loss?.kind === 'error' && loss.unpushed)
    return {
      ...draft,
      line: msg('because', who, lossClause(loss, who)),
      youCan: pushAdvice(record, service, loss.unpushed) ?? [{ text: msg('pushElsewhere') }],
    };
  const mistake =
    (obstacle?.kind === 'health check' ? obstacle.mistake : undefined) ??
    (loss?.kind === 'unhealthy' ? loss.mistake : undefined);
  if (mistake === undefined) return draft;
  return {
    ...draft,
    line: msg('because', who, msg('testMistake', mistake)),
    rule: { text: msg('ruleHealthTest'), tag: 'src', reference: 'R-O8' },
    youCan: testAdvice(record, service) ?? [{ text: msg('testForms') }],
  };
}

/** The flag `--health-cmd` can only set a test for a shell. */
function testAdvice(record: RunRecord, service: Service): readonly Fix[] | undefined {
  const { test: given } = service.spec.task.container.healthCheck ?? {};
  const [type, ...words] = (given && mistakeIn(given) && correctedTest(given)) || [];
  if (words.length === 0) return undefined;
  const test = ['CMD-SHELL', (type === 'CMD' ? words.map(quoted) : words).join(' ')];
  const change = changeService(record, msg('correctTest'), service, edits.healthCheck({ test }));
  return verifiedAdvice(record, [change], { serviceId: service.id });
}

/** Undefined for a name without a registry or a namespace, because nobody may push to Docker Hub's official images. */
function pushAdvice(
  record: RunRecord,
  service: Service,
  { name, machines: [host], content }: UnpushedImage,
): readonly Fix[] | undefined {
  const registry = record.world.configOf(registryHost);
  if (registry.role !== 'registry' || !name.includes('/')) return undefined;
  const config = { ...registry, state: withPushed(registry.state, name, content) };
  const push: Advice = {
    fix: { text: msg('pushImage'), command: `docker push ${name}`, host },
    inputs: [{ kind: 'fault', fault: { kind: 'configure', host: registryHost, config } }],
  };
  return verifiedAdvice(record, [push], { serviceId: service.id });
}
