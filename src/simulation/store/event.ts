// Store events. An event is one change of one record. The same object is the store action in a Raft entry and
// the event that watchers receive when the entry is committed, one for each action, in order (R-R203). Plain
// data. Records are frozen and shared by reference, so including the old record is free, and a log entry can
// show what it changes.

import type { Kind, Records } from '../model/objects.ts';

/** One change of one record. `StoreEvent` alone is the union over all kinds. */
export type StoreEvent<Of extends Kind = Kind> = {
  [K in Of]:
    | { readonly action: 'create'; readonly kind: K; readonly id: string; readonly after: Records[K] }
    | {
        readonly action: 'update';
        readonly kind: K;
        readonly id: string;
        readonly before: Records[K];
        readonly after: Records[K];
      }
    | { readonly action: 'remove'; readonly kind: K; readonly id: string; readonly before: Records[K] };
}[Of];

/** The effect of an event on the table of its kind: it adds, removes or replaces a record. */
export interface Change<R> {
  readonly id: string;
  readonly before?: R;
  readonly after?: R;
}
