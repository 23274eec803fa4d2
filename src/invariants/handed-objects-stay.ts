// Sender and receiver share a message, where real machines would have a copy each. So neither may change it. Records need no check: they are
// frozen, and a change throws. Hashing all messages would cost as much as the run, so one in a few is hashed, and again a while later.

import { Digest } from '../sim/digest.ts';
import type { Invariant } from './invariant.ts';

/** How many samples are kept until they are compared. */
const kept = 4;
/** Enough to reach the frozen records in assignments and entries. */
const depth = 5;

export const handedObjectsStay: Invariant = {
  name: 'nobody changes a message once it is sent',
  watch(hold) {
    const samples: {
      readonly body: { readonly kind: string };
      readonly host: string;
      readonly hash: number;
    }[] = [];
    return {
      handed(body, host) {
        samples.push({ body, host, hash: hashOf(body) });
        const old = samples.length > kept ? samples.shift() : undefined;
        if (old === undefined) return;
        hold(
          hashOf(old.body) === old.hash,
          () => `a message of kind ${old.body.kind} has changed since ${old.host} sent it`,
        );
      },
    };
  },
};

function hashOf(body: object): number {
  const digest = new Digest();
  digest.mixData(body, depth);
  return digest.save()[1];
}
