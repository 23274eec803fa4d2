/** For a Node.js process that simulates while other tests keep all cores busy. */
export const nodeFlags: readonly string[] = [
  `--import=${new URL('busy-cores.js', import.meta.url)}`,
  `--import=${new URL('compiler-flags.js', import.meta.url)}`,
  // The simulation allocates many short-lived objects.
  '--max-semi-space-size=64',
  // Further threads would only wait for each other.
  '--single-threaded-gc',
];
