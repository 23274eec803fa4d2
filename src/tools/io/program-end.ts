// Runs code when the user's program has nothing left to do.

import { isRecord } from '../../simulation/model/is-record.ts';

/** The listener may be called twice. It is not called after an uncaught error, or in a browser. */
export function atProgramEnd(listener: () => void): void {
  // Vitest ends its workers without an `exit` event. Its public hooks would need an import of it, and a running test.
  const worker: unknown = Reflect.get(globalThis, '__vitest_worker__');
  if (isRecord(worker) && typeof worker.onCleanup === 'function') worker.onCleanup(listener);
  globalThis.process?.once?.('exit', (code) => {
    if (code === 0) listener();
  });
}
