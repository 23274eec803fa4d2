// The packet that a request has on the machines' network, with its addresses.

import type { JSX } from 'preact';
import type { TraceStep } from '../../../../../lab/observe/view-model/network/network-view.ts';
import { packetAddresses } from '../../../../../lab/observe/view-model/network/summary.ts';
import { labels } from './labels.ts';

/** Whether `Packet` draws something for a step. */
export function hasPacket(step: TraceStep): boolean {
  return step.kind === 'tunnel' || (step.kind === 'failure' && step.failure.why === 'no machine');
}

export function Packet({ step }: { readonly step: TraceStep }): JSX.Element | null {
  const t = labels.value;
  if (step.kind === 'failure' && step.failure.why === 'no machine') {
    return (
      <p class="net-packet inner">
        <b>{t.packet}</b> <span class="address">→ {step.failure.address}</span>
      </p>
    );
  }
  if (step.kind !== 'tunnel') return null;
  const { outer, inner } = packetAddresses(step.packet, step.isReply);
  return (
    <div class="net-packet outer">
      <b>{t.outerPacket}</b> <span class="address">{outer}</span>{' '}
      <p class="net-packet inner">
        <b>{t.innerPacket}</b> <span class="address">{inner}</span>
      </p>
    </div>
  );
}
