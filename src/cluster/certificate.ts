// The lifetime of a node's certificate: when it is renewed, and what happens once it has expired (R-R236,
// R-R237). It is checked at the agent's heartbeats and connection attempts, so a certificate that is far from
// its renewal causes no events and uses no random numbers.

import { defaultClusterSpec } from '../model/defaults.ts';
import { hour, minute } from '../model/duration.ts';
import { hashText } from '../sim/digest.ts';
import type { NodeContext } from './identity.ts';
import type { Identity, NodeMemory, SwarmTypes, Validity } from './types.ts';

/** Certificates are valid from this long before they are issued, to allow for clock skew. */
const backdate = hour;
/** The part of the validity period in which a certificate is renewed. */
const renewalStart = 0.5;
const renewalEnd = 0.8;

/** The validity of a certificate that is issued now. @param expiry the swarm's `--cert-expiry`, microseconds */
export function validityFromNow(
  context: NodeContext,
  expiry = defaultClusterSpec.certificateExpiry,
): Validity {
  return { from: context.now() - backdate, until: context.now() + expiry };
}

/** Records whether the certificate has expired, by the node's clock, and returns that. */
export function checkExpiry(context: NodeContext, memory: NodeMemory): boolean {
  const until = memory.identity?.validity?.until;
  const hasExpired = until !== undefined && context.now() > until;
  memory.expiredAt = hasExpired ? (memory.expiredAt ?? context.now()) : undefined;
  return hasExpired;
}

/** Whether the daemon could not start its swarm node, because the certificate had expired. */
export function hasFailedToStart({ expiredAt, agent }: NodeMemory): boolean {
  return expiredAt !== undefined && agent === undefined;
}

/** The renewal is due at a whole minute that is picked by a hash of the node's ID, which depends on the seed. */
export function isRenewalDue({ nodeId, validity }: Identity, now: number): boolean {
  if (validity === undefined) return false;
  const minutes = (validity.until - validity.from) / minute;
  const [first, last] = [Math.floor(minutes * renewalStart), Math.floor(minutes * renewalEnd)];
  const age = (now - validity.from) / minute;
  return age >= first && age >= first + ((hashText(`${validity.from}/${nodeId}`) >>> 0) % (last - first));
}

/** Whether TLS handshakes with other nodes fail. A session that is still open needs none. */
export function isLockedOut({ expiredAt, agent }: NodeMemory): boolean {
  return expiredAt !== undefined && agent?.session.phase !== 'open';
}

/** Whether a message travels over mutual TLS when it goes to another node. */
export function needsCertificate({ kind }: SwarmTypes['body']): boolean {
  return kind === 'call' || kind === 'reply' || kind.startsWith('raft');
}

/** The context of a node that is locked out: it sends no messages that need a certificate. */
export function withoutCertificate(context: NodeContext): NodeContext {
  return {
    host: context.host,
    config: context.config,
    from: context.from,
    watched: context.watched,
    shared: context.shared,
    send(to, body) {
      if (to === context.host || !needsCertificate(body)) context.send(to, body);
    },
    hostAt: (address) => context.hostAt(address),
    hostIndex: () => context.hostIndex(),
    now: () => context.now(),
    later: (delay, body) => context.later(delay, body),
    cancel: (timerId) => context.cancel(timerId),
    random: (stream, bound) => context.random(stream, bound),
    append: (file, record) => context.append(file, record),
    replace: (file, records) => context.replace(file, records),
    sync: (body) => context.sync(body),
    read: (file) => context.read(file),
    files: () => context.files(),
    note: (note) => context.note(note),
    exit: (restartAfter) => context.exit(restartAfter),
    mix: (value) => context.mix(value),
  };
}
