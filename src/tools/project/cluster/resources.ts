// Sizes the machines of a generated swarm for the reservations of the stack, and the memory of its programs.

import type { MachineRequest } from '../../../lab/setup/cluster.ts';
import {
  mappingAt,
  mappingsAt,
  numberAt,
  pairsAt,
  stringAt,
  stringsAt,
} from '../../../simulation/docker/compose/read.ts';
import type { Mapping } from '../../../simulation/docker/compose/value.ts';
import { parseBytes } from '../../../simulation/model/encoding/size.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { Settings } from '../load/settings.ts';
import { profileOf, settingsOfImage } from '../services/images.ts';
import { memoryUse } from '../services/memory.ts';

const gibibyte = 1024 ** 3;
/** The default size of a simulated machine. Memory is in GiB. */
const defaultSize = { cpus: 4, memory: 8 };

/**
 * Keeps the default size if the reservations fit. Otherwise doubles it until they also fit with one machine
 * down.
 */
export function resourcesFor(
  services: readonly Mapping[],
  machines: number,
  settings: Settings,
): { readonly machine: MachineRequest; readonly made: readonly Message[] } {
  const requests = services.map((service) => {
    const deploy = mappingAt(service, 'deploy') ?? new Map();
    const reservations = mappingAt(mappingAt(deploy, 'resources') ?? new Map(), 'reservations') ?? new Map();
    const replicas = stringAt(deploy, 'mode') === 'global' ? machines : (numberAt(deploy, 'replicas') ?? 1);
    const generic = mappingsAt(reservations, 'generic_resources').flatMap((resource) => {
      const discrete = mappingAt(resource, 'discrete_resource_spec') ?? new Map();
      return [{ kind: stringAt(discrete, 'kind'), amount: (numberAt(discrete, 'value') ?? 0) * replicas }];
    });
    const cpus = Number(stringAt(reservations, 'cpus') || '0');
    return { cpus, memory: (numberAt(reservations, 'memory') ?? 0) / gibibyte, replicas, generic };
  });
  const needed = (what: 'cpus' | 'memory'): number => {
    const largest = Math.max(0, ...requests.map((each) => each[what]));
    const all = requests.reduce((sum, each) => sum + each[what] * each.replicas, 0);
    if (largest <= defaultSize[what] && all <= defaultSize[what] * machines) return defaultSize[what];
    let size = defaultSize[what];
    while (size < largest || size * Math.max(1, machines - 1) < 1.5 * all) size *= 2;
    return size;
  };
  // No container may be killed for a size that is only guessed: each machine holds all tasks, and their replacements.
  const used = Math.ceil(
    (2 * services.reduce((sum, service) => sum + usedBytes(service, settings), 0)) / gibibyte,
  );
  const [cpus, reserved] = [needed('cpus'), needed('memory')];
  const memory =
    settings.memory === undefined ? Math.max(reserved, used) : parseBytes(settings.memory) / gibibyte;
  const isEnlarged =
    cpus > defaultSize.cpus || (settings.memory === undefined && reserved > defaultSize.memory);
  const amounts = new Map<string, number>();
  for (const { generic } of requests)
    for (const { kind, amount } of generic) amounts.set(kind, (amounts.get(kind) ?? 0) + amount);
  const generic = [...amounts].map(([kind, amount]) => `${kind}=${amount}`).join(',');
  const isDefault = cpus === defaultSize.cpus && memory === defaultSize.memory;
  return {
    machine: {
      ...(!isDefault && { cpus, memory: settings.memory ?? `${memory}g` }),
      ...(generic !== '' && { generic }),
    },
    made: [
      ...(!isEnlarged ? [] : [msg('largeMachines', cpus, memory)]),
      ...(generic === '' ? [] : [msg('machinesWith', generic)]),
    ],
  };
}

/** What the tasks of a service use if they all run on one machine. */
function usedBytes(service: Mapping, { images }: Settings): number {
  const image = stringAt(service, 'image');
  const use = memoryUse(profileOf(image, settingsOfImage(image, images)), {
    env: pairsAt(service, 'environment').map(([name, value]) => `${name}=${value}`),
    command: stringsAt(service, 'entrypoint'),
    args: stringsAt(service, 'command'),
  });
  return (use?.bytes ?? 0) * (numberAt(mappingAt(service, 'deploy') ?? new Map(), 'replicas') ?? 1);
}
