// Assertions for the Raft library. A failed assertion means a bug in the caller or in this library, or
// damaged storage: the node must stop (R-R109). This folder has its own copy, so that it imports nothing from
// outside.

/** Throws an Error with `message` unless `condition` holds. */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) fail(message);
}

/** Throws unconditionally. For checks on hot paths, where `assert` would build its message on every call. */
export function fail(message: string): never {
  throw new Error(`raft: ${message}`);
}
