// The interface of the replicated store for higher layers. Records are read through a Reader and written
// through a Transaction, and change only when committed actions are applied.

export { apply } from './apply.ts';
export { StoreError } from './errors.ts';
export { begin, maxTransactionSize, type RunningTransaction } from './running.ts';
export { restore, type StoreSnapshot, snapshot } from './snapshot.ts';
export { createStore, hashStore, reader, type Store } from './tables.ts';
