// What ends a whole search at once, because no run of the client would test anything, and another might do harm.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import type { CheckedRun } from '../../tools/run/check-test.ts';

export class UntestableClient extends ScenarioFailure {}

export function noRequest(): UntestableClient {
  return new UntestableClient(
    'not tested: the client sent no request to the simulated swarm. A program has to use the engine that DOCKER_HOST names',
  );
}

/** @throws UntestableClient if that has ended the run */
export function requireTestable(checked: CheckedRun): CheckedRun {
  if (checked.run.error instanceof UntestableClient) throw checked.run.error;
  return checked;
}
