// A manager sends a message only after the state that it asserts is on disk (I-3, I-15; R-R105, R-R17): its
// term, its vote, and the entries that it acknowledges. A message from an earlier term than the saved one is
// obsolete and is not checked.

import type { RaftMessage } from '../../manager/peer.ts';
import type { DurableState } from '../harness/durable-state.ts';
import type { Invariant } from '../harness/invariant.ts';

export const persistBeforeSend: Invariant = {
  id: 'raft/persist-before-send',
  name: 'a term never decreases, and a term, vote or acknowledgement is sent only after it is saved',
  watch(assert) {
    return {
      sent(message, _manager, saved) {
        const term = termOf(message);
        if (term === undefined) return;
        const unsaved =
          saved.term < term
            ? `but had saved term ${saved.term}`
            : saved.term === term && findUnsaved(message, saved);
        if (typeof unsaved !== 'string') return;
        const { from, kind } = message;
        assert(
          false,
          () => `member ${from} sent a message of kind ${kind} in term ${message.term} ${unsaved}`,
        );
      },
    };
  },
};

/** The sender's term; undefined for a message that does not reveal it. */
function termOf(message: RaftMessage): number | undefined {
  switch (message.kind) {
    case 'vote':
    case 'vote-response':
      // A pre-vote request and the response that grants it carry the next term.
      return message.preVote ? undefined : message.term;
    case 'propose':
    case 'read-index':
    case 'transfer-leader':
      return undefined;
    default:
      return message.term;
  }
}

function findUnsaved(message: RaftMessage, { vote, lastIndex }: DurableState): string | undefined {
  switch (message.kind) {
    case 'vote':
      return vote === message.from ? undefined : `but had saved a vote for ${vote}`;
    case 'vote-response':
      return !message.granted || vote === message.to
        ? undefined
        : `for ${message.to} but had saved a vote for ${vote}`;
    case 'append-response':
      return message.rejected || message.index <= lastIndex
        ? undefined
        : `for entry ${message.index} but had saved only up to ${lastIndex}`;
    default:
      return undefined;
  }
}
