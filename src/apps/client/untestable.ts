// Errors that end the search of a client at once, because the client does not use the simulated swarm. Further runs
// would test nothing, and might send commands to a real engine.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import type { CheckedRun } from '../../tools/run/check-test.ts';

export class UntestableClient extends ScenarioFailure {}

export function noRequest(): UntestableClient {
  return new UntestableClient(
    'not tested: the client sent no request to the simulated swarm. A program has to use the engine that DOCKER_HOST names',
  );
}

/** @throws UntestableClient if the run ended with that error */
export function requireTestable(checked: CheckedRun): CheckedRun {
  if (checked.run.error instanceof UntestableClient) throw checked.run.error;
  return checked;
}
