// Messages are immutable. Sender and receiver share one object, where real machines would each have a copy,
// so neither may modify it. Records need no check: they are frozen, so a modification throws. Hashing every
// message would cost as much as the run, so a sample is hashed when sent and again a little later.

import { Digest } from '../../sim/digest.ts';
import type { Invariant } from './invariant.ts';

/** How many samples wait before the oldest is hashed again. */
const maxSamples = 4;
/** Deep enough to reach the frozen records in assignments and entries. */
const hashDepth = 5;

export const messageImmutability: Invariant = {
  id: 'harness/message-immutability',
  name: 'a message is never modified after it is sent',
  watch(assert) {
    const samples: {
      readonly body: { readonly kind: string };
      readonly host: string;
      readonly hash: number;
    }[] = [];
    return {
      sampledMessage(body, host) {
        samples.push({ body, host, hash: hashOf(body) });
        const old = samples.length > maxSamples ? samples.shift() : undefined;
        if (old === undefined) return;
        assert(
          hashOf(old.body) === old.hash,
          () => `a message of kind ${old.body.kind} has changed since ${old.host} sent it`,
        );
      },
    };
  },
};

function hashOf(body: object): number {
  const digest = new Digest();
  digest.mixData(body, hashDepth);
  return digest.save()[1];
}
