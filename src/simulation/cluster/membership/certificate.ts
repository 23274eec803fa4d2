// The lifetime of a node's certificate: when it is renewed, and what happens once it has expired (R-R236,
// R-R237). It is checked at the agent's heartbeats and connection attempts, so a certificate that is far from
// its renewal causes no events and uses no random numbers.

import { defaultClusterSpec } from '../../model/defaults.ts';
import { hour, minute } from '../../model/duration.ts';
import { hashText } from '../../sim/digest.ts';
import { standardEpoch, strftime } from '../../text/calendar.ts';
import type { Identity, NodeMemory, SwarmTypes, Validity } from '../types.ts';
import type { NodeContext } from './identity.ts';

/** Certificates are valid from this long before they are issued, to allow for clock skew. */
const backdate = hour;
/** The same for the root certificate, which is valid for 20 years (SwarmKit: `RootCAExpiration`). */
const rootBackdate = 5 * minute;
const rootLifetime = 20 * 365 * 24 * hour;
/** The part of the validity period in which a certificate is renewed. */
const renewalStart = 0.5;
const renewalEnd = 0.8;

/**
 * The validity of a new certificate.
 * @param issuedAt by the issuer's clock
 * @param expiry the swarm's `--cert-expiry`, microseconds
 */
export function validityFrom(issuedAt: number, expiry = defaultClusterSpec.certificateExpiry): Validity {
  return { from: issuedAt - backdate, until: issuedAt + expiry };
}

/** The validity of a swarm's root certificate. Its signer rounds the time to minutes. */
export function rootValidity(createdAt: number): Validity {
  const from = Math.round(createdAt / minute) * minute - rootBackdate;
  return { from, until: from + rootLifetime };
}

export function isValidAt(validity: Validity | undefined, now: number): boolean {
  return validity === undefined || (now >= validity.from && now <= validity.until);
}

const invalidPrefix = 'x509: certificate has expired or is not yet valid: ';

/** Go's error for a certificate that is not valid now. */
export function x509Error({ from, until }: Validity, now: number): string {
  const date = (time: number): string => strftime('%FT%TZ', standardEpoch + time);
  const limit = now < from ? `before ${date(from)}` : `after ${date(until)}`;
  return `${invalidPrefix}current time ${date(now)} is ${limit}`;
}

/** SwarmKit's error for a node's own certificate that is not valid now (ca/certificates.go, ValidateCertChain). */
export function ownCertificateError(
  nodeId: string,
  { from, until }: Validity,
  now: number,
  dateOf = (time: number): number => standardEpoch + time,
): string {
  const date = (time: number): string => strftime('%a, %d %b %Y %T UTC', dateOf(time));
  const limit = now < from ? `before ${date(from)}` : `after ${date(until)}`;
  return `certificate (1 - ${nodeId}) not valid ${limit}, and it is currently ${date(now)}: ${invalidPrefix}`;
}

/** Records whether the certificate has expired or is not yet valid, by the node's clock, and returns that. */
export function checkExpiry(context: NodeContext, memory: NodeMemory): boolean {
  const isInvalid = !isValidAt(memory.identity?.validity, context.now());
  memory.expiredAt = isInvalid ? (memory.expiredAt ?? context.now()) : undefined;
  return isInvalid;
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
