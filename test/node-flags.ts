/** For a Node.js process that simulates while other tests keep all cores busy. */
export const nodeFlags: readonly string[] = [
  `--import=${new URL('busy-cores.js', import.meta.url)}`,
  // The simulation allocates many short-lived objects.
  '--max-semi-space-size=64',
  // Further threads would only wait for each other.
  '--single-threaded-gc',
  // Tests reach so much code that V8 never stops optimizing it. That takes half as long without inlining.
  '--no-turbo-inlining',
];
