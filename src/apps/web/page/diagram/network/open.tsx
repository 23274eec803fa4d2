// The button and the menu entry that open the network view. They appear once a service has a network or a port.

import type { JSX } from 'preact';
import {
  maxDetailedMachines,
  type ServiceViewModel,
} from '../../../../../lab/observe/view-model/view-model.ts';
import type { Choice } from '../../panels/menu.tsx';
import { networkStage } from '../../state/network.ts';
import { machines } from '../../state/world.ts';
import { texts } from '../../texts/texts.ts';
import { swarms } from '../swarms.ts';

function hasNetwork({ name, ports, stack }: ServiceViewModel): boolean {
  const isAttached = swarms.value
    .flatMap(({ objects = [] }) => objects)
    .some(({ kind, users }) => kind === 'network' && users.some(({ service }) => service === name));
  // A stack has a default network.
  return (
    machines.value.length <= maxDetailedMachines && (isAttached || ports.length > 0 || stack !== undefined)
  );
}

function open(): void {
  networkStage.value = true;
}

/** The button that opens the view. It is the last item in the list of services. */
export function NetworkButton({
  services,
}: {
  readonly services: readonly ServiceViewModel[];
}): JSX.Element | null {
  return services.some(hasNetwork) ? (
    <li class="view-buttons">
      <button type="button" class="quiet" onClick={open}>
        {texts.value.network.view}
      </button>
    </li>
  ) : null;
}

/** The entry that opens the view, for the menu of a service. Empty if the view has nothing to show for that service. */
export function networkChoices(service: ServiceViewModel): readonly Choice[] {
  return hasNetwork(service) ? [{ what: texts.value.network.open, choose: open }] : [];
}
