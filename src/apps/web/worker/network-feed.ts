// Supplies the network view with its view model, while the page shows it.

import { networkMap } from '../../../lab/observe/view-model/network/network-map.ts';
import { RequestTraces } from '../../../lab/observe/view-model/network/request-traces.ts';
import { maxDetailedMachines } from '../../../lab/observe/view-model/view-model.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { Frame } from '../protocol.ts';
import type { Run } from './run.ts';

export class NetworkFeed {
  /** What the page has, as JSON; undefined while it does not watch. */
  #sent: string | undefined;

  watch(isOn: boolean): void {
    this.#sent = isOn ? '' : undefined;
  }

  /** Its part of a frame. @param shown the run's swarm at the moment that is shown */
  news(run: Run, shown: Swarm): Pick<Frame, 'network'> {
    if (this.#sent === undefined || shown.machines.length > maxDetailedMachines) return {};
    const requests = RequestTraces.of(run.swarm).between(run.past.begins, shown.world.now);
    const network = { ...networkMap(shown), requests };
    const text = JSON.stringify(network);
    if (text === this.#sent) return {};
    this.#sent = text;
    return { network };
  }
}
