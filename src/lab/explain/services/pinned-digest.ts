// Explains a service that keeps its image although the tag has moved, in the registry or by a local build.

import { imageIdOf } from '../../../simulation/agent/local-images.ts';
import { digestOf, needsLogin } from '../../../simulation/agent/registry.ts';
import { registryHost } from '../../../simulation/cluster/shape.ts';
import { tryParseImage } from '../../../simulation/model/images/image.ts';
import { behaviourOf, imageName } from '../../../simulation/model/images/image-behaviour.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { Draft } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { sendLogin } from '../future/steps.ts';
import { testedRemedy } from '../future/trial.ts';
import { runningContainers } from '../origins/availability.ts';
import { causesOf } from '../origins/causes.ts';
import { linkAt, rootLink } from '../origins/links.ts';
import { fitLine } from '../phrases.ts';
import { containerOf, type RunRecord } from '../record.ts';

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
  if (tag === undefined) return undefined;
  const tagged = imageName(image);
  const registry = record.world.configOf(registryHost);
  if (registry.role !== 'registry') return undefined;
  const behaviour = behaviourOf(registry.images, '', tagged);
  const current = digestOf(registry.state, tagged, behaviour);
  const named = record
    .historyOf('service', service.id)
    .findLast(({ event }) => event.action === 'create' || event.before.spec.task.container.image !== image);
  const created = record
    .changesOf('task')
    .findLast(({ event }) => event.action === 'create' && running.some(({ id }) => id === event.id));
  if (current === pinned || named === undefined || created === undefined) return undefined;
  const local = record.lastEvent(
    record.last.seq,
    ({ body }) =>
      (body.kind === 'node.tag-image' || body.kind === 'node.pushed-image') && body.reference === tagged,
  );
  // A build that was not pushed has moved the tag only on its own machine.
  const build =
    pinned === undefined && local?.body.kind === 'node.tag-image'
      ? { host: local.to, id: local.body.id }
      : undefined;
  const currentId = build?.id ?? imageIdOf(current);
  const moved = build
    ? local
    : record.lastEvent(record.last.seq, ({ body }) =>
        body.kind === 'node.pushed-image'
          ? body.reference === tagged
          : body.kind === 'configure' && body.host === registryHost,
      );
  // The tag must have moved after the image was set. Otherwise the user chose a digest that the tag did not point to.
  if (moved === undefined || record.isBefore(moved.seq, named.seq)) return undefined;
  const isReplaced = record.isBefore(moved.seq, created.seq);
  const isOlder = ({ id, nodeId }: Task): boolean => {
    const host = record.nodeName(nodeId);
    return host === (build?.host ?? host) && containerOf(record.world, host, id)?.imageId !== currentId;
  };
  if (pinned === undefined && (isReplaced || !running.some(isOlder))) return undefined;
  const lacksLogin = needsLogin(behaviour, task.container.registryAuth);
  // These commands need no change to a stack file, because the next deploy looks up the tag too. The second has
  // `--force`, because a client that stores no digest would otherwise leave the spec unchanged.
  const updates = [`--image ${tagged}`, `--force --image ${tagged}`].map((flags) =>
    lacksLogin
      ? sendLogin(service, flags)
      : { text: msg('resolveTagAgain'), command: `docker service update ${flags} ${name}` },
  );
  const youCan = testedRemedy(record, updates, {
    serviceId: service.id,
    isMet: (world) =>
      runningContainers(world).some(
        ({ task, container }) => task.serviceId === service.id && container.imageId === currentId,
      ),
  });
  if (pinned === undefined) {
    const stored = [msg('noDigestStored', name), ...(lacksLogin ? [msg('digestNeedsLogin')] : [])];
    return {
      subject: name,
      line: fitLine(msg('but', summary, msg('olderBuild', tagged)), msg('sentence', summary)),
      chain: chainOf([
        ...causesOf(record, named).slice(0, 1),
        linkAt(named, 'control API', msg('sentences', stored)),
        rootLink(record, moved),
      ]),
      ...(youCan !== undefined && { youCan }),
    };
  }
  const [old, fresh] = [shortDigest(pinned), shortDigest(current)];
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
    ...(youCan !== undefined && { youCan }),
  };
}

function shortDigest(digest: string): string {
  return digest.slice(0, 'sha256:'.length + 12);
}
