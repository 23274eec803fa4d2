// The simulated registry. It answers a pull after the image's pull time, or with an error. It has an image for every
// name that is not known to be missing, with two exceptions that have only the pushed images: a repository that was
// pushed to, and an "own" registry, which is one that runs on a simulated machine.
//
// A scenario can give an image a script (`ImageBehaviour`), which sets its pull time, errors, content and platforms.

import { decodeBase64 } from '../model/encoding/base64.ts';
import { ParseFailure } from '../model/failure.ts';
import { parseImage } from '../model/images/image.ts';
import {
  defaultPullTime,
  type ImageBehaviour,
  type ImageBehaviours,
  imageDigest,
  imageName,
  randomDuration,
  registryOf,
  repositoryOf,
} from '../model/images/image-behaviour.ts';
import type { ImageOrigin } from '../model/images/image-config.ts';
import { buildOf } from '../model/images/known-images.ts';
import { goArchitecture, runsOn } from '../model/images/platforms.ts';
import type {
  LookedUpMessage,
  LookUpMessage,
  PullMessage,
  PullReplyMessage,
  PullStartedMessage,
} from '../model/messages.ts';
import { isLoopback } from '../model/networking/ip.ts';
import type { Platform } from '../model/spec.ts';

/** Plain data, changed by commands from outside the world. */
export interface RegistryState {
  /** While it is down, every request is refused. */
  down: boolean;
  /**
   * Images that do not exist, by name (see `imageName`): the whole repository is missing (`denied`), or the
   * tag alone (`unknown`). They were built on a machine, and exist after a push.
   */
  readonly missing: Map<string, 'denied' | 'unknown'>;
  /** Pushed images, by name and by `repository@digest`. Absent before the first push. */
  readonly pushed?: ReadonlyMap<string, PushedImage>;
}

export interface PushedImage {
  readonly digest: string;
  readonly origin: ImageOrigin;
  /** Set if `lab image` has pushed it. Unlike after a real push, the repository's other tags still exist. */
  readonly isDeclared?: true;
}

/** The layers of a pull have been sent. */
export interface RegistryTimer {
  readonly kind: 'registry.done';
  readonly to: string;
  readonly pull: PullMessage;
  readonly digest: string;
}

export interface RegistryContext {
  /** Delivers `timer` after `delay` microseconds of the registry's clock. */
  later(delay: number, timer: RegistryTimer): number;
  /** A random integer from the named stream, uniform in [0, bound). */
  random(stream: string, bound: number): number;
  /** Sends a reply over the network. */
  send(to: string, message: PullStartedMessage | PullReplyMessage): void;
  /** The script of an image on a host. */
  behaviour(host: string, image: string): ImageBehaviour;
  /** Whether a script declares that an image exists. */
  isDeclared(image: string): boolean;
  /** Whether a host name or an address is that of a machine. */
  isMachine(name: string): boolean;
}

/** Returns the state with the image marked as missing until it is pushed. Docker Hub reports that as `denied`. */
export function withMissing(state: RegistryState, image: string): RegistryState {
  const kind = parseImage(image).domain === 'docker.io' ? 'denied' : 'unknown';
  return { ...state, missing: new Map(state.missing).set(imageName(image), kind) };
}

/**
 * Whether an image's script for all hosts declares that the registry has the image. For an image that is marked as
 * missing, the script counts only if it sets `content` or is empty. Any other script just describes the program.
 */
export function isDeclared(
  { missing }: RegistryState,
  { everywhere }: ImageBehaviours,
  image: string,
): boolean {
  const name = imageName(image);
  const script = everywhere.get(name);
  if (script === undefined) return false;
  return !missing.has(name) || script.content !== undefined || Object.keys(script).length === 0;
}

/** The state after a push. The image that had the tag before stays available by its digest. */
export function withPushed(state: RegistryState, image: string, pushed: PushedImage): RegistryState {
  const byDigest = `${repositoryOf(image)}@${pushed.digest}`;
  return { ...state, pushed: new Map(state.pushed).set(imageName(image), pushed).set(byDigest, pushed) };
}

/** Handles a pull of the host `from`. */
export function handlePull(
  context: RegistryContext,
  state: RegistryState,
  from: string,
  pull: PullMessage,
): void {
  const { id, image } = pull;
  const behaviour = context.behaviour(from, image);
  const stored = storedName(context, state, image);
  const error =
    lookupError(context, state, behaviour, pull) ||
    platformError(platformsOf(state, stored, behaviour), pull.platform);
  if (error !== '') {
    context.send(from, { kind: 'registry.pulled', id, image, error, digest: '' });
    return;
  }
  const time =
    behaviour.pull?.kind === 'time'
      ? behaviour.pull.time
      : randomDuration(defaultPullTime, (bound) => context.random(`pull/${from}`, bound));
  const digest = digestOf(state, stored, behaviour);
  context.send(from, { kind: 'registry.pulling', id, image, digest, time });
  context.later(time, { kind: 'registry.done', to: from, pull, digest });
}

/** Returns the reply to a lookup: the digest and platforms of the image, or an error. */
export function answerLookUp(
  context: Pick<RegistryContext, 'behaviour' | 'isDeclared' | 'isMachine'>,
  state: RegistryState,
  from: string,
  lookUp: LookUpMessage,
): LookedUpMessage {
  const { id, image } = lookUp;
  const behaviour = context.behaviour(from, image);
  const error = lookupError(context, state, behaviour, lookUp);
  if (error !== '') return { kind: 'registry.looked-up', id, error, digest: '', platforms: [] };
  const stored = storedName(context, state, image);
  const platforms = platformsOf(state, stored, behaviour) ?? [];
  const digest = digestOf(state, stored, behaviour);
  return { kind: 'registry.looked-up', id, digest, platforms };
}

/** Returns the digest of an image. The `content` in the image's script takes precedence over a pushed image. */
export function digestOf(state: RegistryState, image: string, { content }: ImageBehaviour): string {
  return (
    (content === undefined ? findPushed(state, image)?.digest : undefined) ?? imageDigest(image, content)
  );
}

type Machines = Pick<RegistryContext, 'isMachine'>;

export function isLocalhost(server: string): boolean {
  return server === 'localhost' || isLoopback(server);
}

/** Returns the port of the image's registry if that registry runs on a simulated machine; otherwise undefined. */
function ownPort(machines: Machines, image: string): string | undefined {
  const { domain } = parseImage(image);
  if (domain === 'docker.io') return undefined;
  const [server = '', port = '80'] = domain.split(':');
  return isLocalhost(server) || machines.isMachine(server) ? port : undefined;
}

/**
 * Returns the reference under which the image was pushed, or else `image`. The two can differ, because a registry on a
 * machine has several names, such as `localhost:5000` and `manager1:5000`.
 */
function storedName(machines: Machines, state: RegistryState, image: string): string {
  const port = state.pushed && ownPort(machines, image);
  if (port === undefined) return image;
  const rest = image.slice(image.indexOf('/'));
  const names = [...(state.pushed?.keys() ?? [])].flatMap((key) =>
    ownPort(machines, key) === port ? parseImage(key).domain + rest : [],
  );
  return [image, ...names].find((name) => findPushed(state, name) !== undefined) ?? image;
}

/** Whether an image was pushed to a registry on one of the machines, and no script declares it. */
export function isInOwnRegistry(context: RegistryContext, state: RegistryState, image: string): boolean {
  if (state.pushed === undefined || ownPort(context, image) === undefined) return false;
  const pushed = findPushed(state, storedName(context, state, image));
  return pushed !== undefined && !pushed.isDeclared && !context.isDeclared(image);
}

/**
 * Whether an image's name points to a registry on one of the machines, to which it was never pushed. Official and
 * well-known images count as present, because that registry may be a mirror of Docker Hub.
 */
export function lacksOwnImage(machines: Machines, state: RegistryState, image: string): boolean {
  if (ownPort(machines, image) === undefined) return false;
  const { path, tag, digest } = parseImage(image);
  if (path.startsWith('library/') || buildOf(image) !== undefined) return false;
  // A service may be pinned to the tag's default digest from an earlier lookup. That image stays available.
  if (tag !== undefined && digest === imageDigest(imageName(image))) return false;
  return findPushed(state, storedName(machines, state, image)) === undefined;
}

/** Finds a pushed image by its digest if one is given, wherever the tag points now, and otherwise by its tag. */
function findPushed({ pushed }: RegistryState, image: string, digest?: string): PushedImage | undefined {
  if (pushed === undefined) return undefined;
  const wanted = digest ?? parseImage(image).digest;
  return pushed.get(wanted === undefined ? imageName(image) : `${repositoryOf(image)}@${wanted}`);
}

/** Ends a pull whose time has passed. If the registry is down by now, the transfer breaks off. */
export function handleRegistryTimer(
  context: RegistryContext,
  state: RegistryState,
  { to, pull: { id, image }, digest }: RegistryTimer,
): void {
  const origin = findPushed(state, storedName(context, state, image), digest)?.origin;
  const end: Pick<PullReplyMessage, 'error' | 'digest' | 'origin'> = state.down
    ? { error: 'unexpected EOF', digest: '' }
    : { digest, ...(origin && { origin }) };
  context.send(to, { kind: 'registry.pulled', id, image, ...end });
}

/** Returns the platforms in the image's script, or else those of the pushed image. Undefined means all platforms. */
function platformsOf(
  state: RegistryState,
  image: string,
  behaviour: ImageBehaviour,
): readonly Platform[] | undefined {
  const pushed = behaviour.content === undefined ? findPushed(state, image) : undefined;
  return behaviour.platforms ?? pushed?.origin.built?.config.platforms;
}

/** The error if the image is not built for the node's platform; otherwise empty. */
function platformError(platforms: readonly Platform[] | undefined, node: Platform): string {
  if (platforms === undefined || runsOn(platforms, node)) return '';
  const architecture = goArchitecture(node.architecture);
  const variant = architecture === 'arm64' ? '/v8' : '';
  return `no matching manifest for ${node.os}/${architecture}${variant} in the manifest list entries`;
}

/**
 * Returns `denied` if the image's repository is missing, `unknown` if only its tag is, and undefined if the image
 * exists. The caller checks whether a script declares the image.
 */
function absenceOf(
  machines: Machines,
  state: RegistryState,
  image: string,
): 'denied' | 'unknown' | undefined {
  if (lacksOwnImage(machines, state, image)) return 'unknown';
  if (findPushed(state, storedName(machines, state, image)) !== undefined) return undefined;
  const name = imageName(image);
  const prefix = `${repositoryOf(image)}@`;
  if (![...(state.pushed ?? [])].some(([key, pushed]) => key.startsWith(prefix) && !pushed.isDeclared))
    return state.missing.get(name);
  // A service may be pinned to the digest that the tag had before the first push. That image stays available.
  const { tag, digest } = parseImage(image);
  return tag !== undefined && digest === imageDigest(name) ? undefined : 'unknown';
}

/** The error if the image is unavailable to this client; otherwise empty. */
function lookupError(
  context: Pick<RegistryContext, 'isDeclared' | 'isMachine'>,
  state: RegistryState,
  behaviour: ImageBehaviour,
  { image, auth }: LookUpMessage | PullMessage,
): string {
  const name = imageName(image);
  if (state.down) return `Get "https://${registryOf(name)}/v2/": dial tcp: connect: connection refused`;
  if (behaviour.pull?.kind === 'error') return behaviour.pull.text;
  const { kind = 'time' } = behaviour.pull ?? {};
  const isOpen = kind === 'time' || (kind === 'private' && !needsLogin(behaviour, auth));
  const absence = context.isDeclared(image) ? undefined : absenceOf(context, state, image);
  const missing = isOpen ? absence : kind;
  if (missing === 'denied' || missing === 'private') {
    const reason = 'denied: requested access to the resource is denied';
    return `pull access denied for ${repositoryOf(name)}, repository does not exist or may require 'docker login': ${reason}`;
  }
  return missing === 'unknown' ? unknownManifestError(image) : '';
}

export function unknownManifestError(image: string): string {
  return `manifest for ${imageName(image)} not found: manifest unknown: manifest unknown`;
}

/** Whether the registry refuses an image only because the request has no credentials. */
export function needsLogin({ pull }: ImageBehaviour, auth: string): boolean {
  return pull?.kind === 'private' && !hasCredentials(auth);
}

/**
 * Whether the value of `X-Registry-Auth` (URL-safe base 64 of JSON) names a user. A client that is not logged
 * in sends an object without names; the daemon ignores a value that cannot be read.
 */
export function hasCredentials(auth: string): boolean {
  try {
    const sent: unknown = JSON.parse(decodeBase64(auth.replaceAll('-', '+').replaceAll('_', '/')));
    if (typeof sent !== 'object' || sent === null) return false;
    return (
      ('username' in sent && sent.username !== '') || ('identitytoken' in sent && sent.identitytoken !== '')
    );
  } catch (error) {
    if (error instanceof ParseFailure || error instanceof SyntaxError) return false;
    throw error;
  }
}
