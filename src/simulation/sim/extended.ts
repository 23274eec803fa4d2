// A fast object spread for objects that are created at every event.

/** The same as `{ ...base, ...more }`, which in V8 is several times slower both to build and to read from. */
export function extended<Base extends object, More extends object>(base: Base, more: More): Base & More {
  return Object.assign({}, base, more);
}
