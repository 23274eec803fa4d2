// Placeholder TLS info. Nothing is signed: the values are well-formed strings derived from the root CA
// digest.

import { digestInHex } from '../../model/ids.ts';
import type { Cluster } from '../../model/objects.ts';
import { suppliedRoot } from '../../model/root-ca.ts';
import type * as api from '../api.ts';

/** The subject `CN=swarm-ca`, the same in every swarm. */
const subject = 'MBMxETAPBgNVBAMTCHN3YXJtLWNh';
/** The header of a P-256 public key; the two coordinates follow. */
const publicKeyHead = 'MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE';
const base64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const lineLength = 64;
/** In base64 characters. */
const certificateLength = 5 * lineLength;

/**
 * The root is the certificate that a client has supplied, if any. All else follows from the digests.
 * @param issuer the digest of the root CA that has issued the certificate
 */
export function toTlsInfo(cluster: Cluster, issuer: string): api.TlsInfo {
  const lines: string[] = [];
  const certificate = characters(cluster.rootCaDigest, 'certificate', certificateLength);
  for (let at = 0; at < certificate.length; at += lineLength)
    lines.push(certificate.slice(at, at + lineLength));
  return {
    TrustRoot:
      suppliedRoot(cluster) ??
      `-----BEGIN CERTIFICATE-----\n${lines.join('\n')}\n-----END CERTIFICATE-----\n`,
    CertIssuerSubject: subject,
    // 64 bytes; the last character is only partly used.
    CertIssuerPublicKey: `${publicKeyHead}${characters(issuer, 'key', 85)}A==`,
  };
}

/** Pseudo-random base64 characters derived from the digest and `what`. */
function characters(rootCaDigest: string, what: string, length: number): string {
  const digest = `${what}/${digestInHex(rootCaDigest)}`;
  let text = '';
  let state = 0x811c9dc5;
  for (let round = 0; text.length < length; round++) {
    state = Math.imul(state ^ digest.charCodeAt(round % digest.length) ^ round, 0x01000193);
    text += base64.charAt((state >>> 13) & 63);
  }
  return text;
}
