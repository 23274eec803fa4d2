// Ends the start-up period of `always` properties. Their `within` limit does not apply until the condition is
// first true, because the service has to start. Once the swarm has converged and stopped changing, nothing is
// starting any more, so the limit of a property that is still false counts from then on.

import { Quiescence } from '../observe/quiescence.ts';
import type { PropertyHost } from './host.ts';
import type { StatedProperty } from './stated-property.ts';

export class Startups {
  readonly #host: PropertyHost;
  /** Detects that the swarm has stopped changing. Set only while a property waits in a converged swarm. */
  #quiescence: Quiescence | undefined;

  constructor(host: PropertyHost) {
    this.#host = host;
    host.onWorldReplaced(() => {
      this.#quiescence = undefined;
    });
  }

  continueFrom(original: Startups): void {
    this.#quiescence = original.#quiescence?.copyTo(this.#host.swarm);
  }

  /** Call it once per virtual second. */
  check(stated: readonly StatedProperty[]): void {
    const { swarm, inspector } = this.#host;
    const waiting = stated.filter(isWaiting);
    for (const { monitor } of waiting) monitor.noteConvergence();
    const isConverged =
      waiting.length > 0 && inspector.converged() && swarm.state()?.list('service').length !== 0;
    this.#quiescence = isConverged ? (this.#quiescence ?? new Quiescence(swarm)) : undefined;
    if (this.#quiescence?.isReached() !== true) return;
    for (const { monitor } of waiting) monitor.endStartup('when the swarm had stopped changing');
  }
}

/**
 * Whether an `always` property is still waiting to become true for the first time. Excludes a condition that
 * was never readable or that names something unknown, because its subject may be created later.
 */
function isWaiting({ monitor, unknownSubject }: StatedProperty): boolean {
  const isFalse = monitor.result.operator === 'always' && monitor.isStarting && monitor.state.wasEvaluated;
  return isFalse && unknownSubject() === undefined;
}
