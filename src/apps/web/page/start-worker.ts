// All workers of the page run one file, and so share their downloads.

/** @param name selects the worker's job. Default: it holds the world */
export function startWorker(name = ''): Worker {
  return new Worker(new URL('../worker/worker.ts', import.meta.url), { type: 'module', name });
}
