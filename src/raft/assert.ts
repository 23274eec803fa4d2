// A broken assertion means a bug in the caller or in this library, or damaged storage: the node must stop
// (R-R109). This folder has its own copy, so that it imports nothing from outside.

/** Throws an Error that names what is broken, unless `condition` holds. */
export function assert(condition: boolean, broken: string): asserts condition {
  if (!condition) fail(broken);
}

/** For checks that are made for every entry: `assert` would have their text built each time. */
export function fail(broken: string): never {
  throw new Error(`raft: ${broken}`);
}
