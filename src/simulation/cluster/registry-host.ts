// The program of the registry host, which holds the images of all registries (agent/registry.ts). An image may have
// been pushed to a registry that runs in a container on one of the machines. Before the host serves such an image, it
// sends that container a request on behalf of the client. So a pull fails while the container is down or unreachable,
// and after it has lost its files.

import {
  answerLookUp,
  handlePull,
  handleRegistryTimer,
  isDeclared,
  isInOwnRegistry,
  isLocalhost,
  type RegistryContext,
  unknownManifestError,
} from '../agent/registry.ts';
import { parseImage } from '../model/images/image.ts';
import { behaviourOf } from '../model/images/image-behaviour.ts';
import type { LookUpMessage, PullMessage } from '../model/messages.ts';
import type { Answer } from '../model/networking/traffic.ts';
import type { Context } from '../sim/context.ts';
import type { RegistryConfig, SwarmTypes } from './types.ts';

interface Question {
  readonly from: string;
  readonly message: PullMessage | LookUpMessage;
}

export interface RegistryMemory {
  readonly role: 'registry';
  /** The pulls and lookups that wait for a registry container's response, by the ID of the request to it. */
  waiting?: Map<number, Question>;
  lastRequest?: number;
}

/** The first ID for the registry's requests. It is higher than any ID that a machine uses for its own. */
const firstRequest = 2 ** 40;

export function handleRegistry(
  context: Context<SwarmTypes>,
  config: RegistryConfig,
  memory: RegistryMemory,
  body: SwarmTypes['body'],
): void {
  const registry: RegistryContext = {
    later: (delay, timer) => context.later(delay, timer),
    random: (stream, bound) => context.random(stream, bound),
    send: (to, message) => context.send(to, message),
    behaviour: (host, image) => behaviourOf(config.images, host, image),
    isDeclared: (image) => isDeclared(config.state, config.images, image),
    isMachine: (name) => hostNamed(context, name) !== undefined,
  };
  const answer = ({ from, message }: Question): void => {
    if (message.kind === 'registry.pull') handlePull(registry, config.state, from, message);
    else context.send(from, answerLookUp(registry, config.state, from, message));
  };
  if (body.kind === 'registry.done') handleRegistryTimer(registry, config.state, body);
  else if (body.kind === 'registry.pull' || body.kind === 'registry.look-up') {
    const question = { from: context.from, message: body };
    const isOwn = isInOwnRegistry(registry, config.state, body.image);
    if (!isOwn || !askContainer(context, memory, question)) answer(question);
  } else if (body.kind === 'request.answered') {
    const question = memory.waiting?.get(body.id);
    if (question === undefined) return;
    memory.waiting?.delete(body.id);
    const error = errorOf(question.message.image, body.answer);
    if (error === undefined) answer(question);
    else context.send(question.from, failureOf(question, error));
  }
}

function hostNamed(context: Context<SwarmTypes>, name: string): string | undefined {
  return name !== context.host && context.hosts().includes(name) ? name : context.addresses.hostBehind(name);
}

/**
 * Asks the registry container whether it has the image.
 * @returns false if no request was sent, because the image's name has no known machine, or has no port, so that the
 *   registry may listen on either 80 or 443
 */
function askContainer(context: Context<SwarmTypes>, memory: RegistryMemory, question: Question): boolean {
  const { from, message } = question;
  const { domain, path, tag, digest } = parseImage(message.image);
  const [server = '', port] = domain.split(':');
  const machine = isLocalhost(server) ? from : hostNamed(context, server);
  if (machine === undefined || port === undefined) return false;
  const id = (memory.lastRequest ?? firstRequest) + 1;
  memory.lastRequest = id;
  memory.waiting = (memory.waiting ?? new Map()).set(id, question);
  context.send(machine, {
    kind: 'request',
    id,
    route: [from, context.host],
    port: Number(port),
    protocol: 'tcp',
    client: context.addresses.current(from),
    http: { method: 'HEAD', path: `/v2/${path}/manifests/${tag ?? digest ?? 'latest'}`, agent: 'docker' },
  });
  return true;
}

function failureOf({ message: { kind, id, image } }: Question, error: string): SwarmTypes['body'] {
  return kind === 'registry.pull'
    ? { kind: 'registry.pulled', id, image, error, digest: '' }
    : { kind: 'registry.looked-up', id, error, digest: '', platforms: [] };
}

/** Returns the client's error for the registry container's response; undefined if the container has the image. */
function errorOf(image: string, answer: Answer): string | undefined {
  if (answer.kind === 'response') return answer.status === 404 ? unknownManifestError(image) : undefined;
  const { domain } = parseImage(image);
  const reason =
    answer.kind === 'closed'
      ? 'EOF'
      : `dial tcp ${domain.replace('localhost', '127.0.0.1')}: connect: connection refused`;
  return `Get "http://${domain}/v2/": ${reason}`;
}
