// What a firewall sees of an encrypted overlay network: ESP packets, with the VXLAN packets inside (R-N29). Nothing
// is encrypted here. Connection tracking admits ESP from a peer with which the machine has exchanged some lately, so
// responses always pass.

import { minute } from '../../model/duration.ts';
import type { OverlayRequest } from '../../model/networking/traffic.ts';
import type { NetworkState } from './state.ts';

/** Linux: `nf_conntrack_generic_timeout`. */
const trackingTimeout = 10 * minute;

export function isEncrypted({ known }: NetworkState, networkId: string): boolean {
  return known.get(networkId)?.spec.options?.some(([key]) => key === 'encrypted') === true;
}

/** Records a request that the machine sends to a peer or gets from it. A probe leaves no trace. */
export function trackEsp(
  network: NetworkState,
  peer: string,
  { networkId, probe }: Pick<OverlayRequest, 'networkId' | 'probe'>,
  now: number,
): void {
  if (probe !== undefined || !isEncrypted(network, networkId)) return;
  network.espPeers ??= new Map();
  network.espPeers.set(peer, now);
}

/** Whether a request arrives as ESP that only a rule of the firewall can admit. */
export function isUntrackedEsp(
  network: NetworkState,
  { networkId, route }: OverlayRequest,
  now: number,
): boolean {
  if (!isEncrypted(network, networkId)) return false;
  const last = network.espPeers?.get(route.at(-1) ?? '');
  return last === undefined || now - last > trackingTimeout;
}
