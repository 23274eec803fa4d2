// The errors with which the store rejects a change (R-R197). Users see the messages.

export type StoreErrorText =
  | 'object already exists'
  | 'object does not exist'
  | 'name conflicts with an existing object';

export class StoreError extends Error {
  override readonly name = 'StoreError';
  override readonly message: StoreErrorText;

  constructor(message: StoreErrorText) {
    super(message);
    this.message = message;
  }
}
