// Explains a service that keeps an image digest although its tag has moved in the registry.

import { digestOf } from '../../../simulation/agent/registry.ts';
import { registryHost } from '../../../simulation/cluster/shape.ts';
import { tryParseImage } from '../../../simulation/model/images/image.ts';
import { behaviourOf, imageName } from '../../../simulation/model/images/image-behaviour.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { edits } from '../../fixes/catalogue.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { Draft } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { changeService, withChangedSpec } from '../future/advice.ts';
import { verifiedAdvice } from '../future/trial.ts';
import { causesOf } from '../origins/causes.ts';
import { linkAt, rootLink } from '../origins/links.ts';
import { fitLine } from '../phrases.ts';
import type { RunRecord } from '../record.ts';

/** Undefined unless the tag of the service's image now points to another digest. */
export function explainPinnedDigest(
  record: RunRecord,
  service: Service,
  summary: Message,
  running: readonly Task[],
): Draft | undefined {
  const { name, task } = service.spec;
  const { image } = task.container;
  const { tag, digest: pinned } = tryParseImage(image) ?? {};
  if (tag === undefined || pinned === undefined) return undefined;
  const tagged = imageName(image);
  const registry = record.world.configOf(registryHost);
  if (registry.role !== 'registry') return undefined;
  const current = digestOf(registry.state, tagged, behaviourOf(registry.images, '', tagged));
  const named = record
    .changesOf('service')
    .findLast(
      ({ event }) =>
        event.id === service.id &&
        (event.action === 'create' || event.before.spec.task.container.image !== image),
    );
  const created = record
    .changesOf('task')
    .findLast(({ event }) => event.action === 'create' && running.some(({ id }) => id === event.id));
  if (current === pinned || named === undefined || created === undefined) return undefined;
  const moved = record.lastEvent(record.last.seq, ({ body }) =>
    body.kind === 'node.pushed-image'
      ? body.reference === tagged
      : body.kind === 'configure' && body.host === registryHost,
  );
  // A digest that the user wrote never was the tag's.
  if (moved === undefined || record.isBefore(moved.seq, named.seq)) return undefined;
  const [old, fresh] = [shortDigest(pinned), shortDigest(current)];
  const isReplaced = record.isBefore(moved.seq, created.seq);
  const update = changeService(
    record,
    msg('resolveTagAgain'),
    service,
    edits.image(`${tagged}@${current}`),
    edits.image(tagged),
  );
  const youCan = verifiedAdvice(record, [update], withChangedSpec(service));
  return {
    subject: name,
    line: fitLine(msg('but', summary, msg('tagHasMoved', tagged)), msg('sentence', summary)),
    chain: chainOf([
      ...causesOf(record, named).slice(0, 1),
      linkAt(named, 'control API', msg('digestPinned', name, old)),
      rootLink(record, moved),
      ...(isReplaced
        ? [
            ...causesOf(record, created).slice(0, 1),
            linkAt(
              created,
              'orchestrator',
              msg('createdWithPin', record.taskNameOf(created.event.id), old, fresh),
            ),
          ]
        : [linkAt(moved, 'orchestrator', msg('keepsPin', old, fresh))]),
    ]),
    ifQuiet: msg('untilImageNamed'),
    ...(youCan !== undefined && { youCan }),
  };
}

function shortDigest(digest: string): string {
  return digest.slice(0, 'sha256:'.length + 12);
}
