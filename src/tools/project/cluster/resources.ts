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
import { memoryUse } from '../../../simulation/model/images/heap.ts';
import { profileOf } from '../../../simulation/model/images/image-profile.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { Settings } from '../load/settings.ts';
import { settingsOfImage } from '../services/images.ts';

/** The resources that each generated machine gets. */
export interface MachineSize {
  readonly cpus: number;
  /** The memory in GiB. */
  readonly memory: number;
  /** The resources of which the services reserve more than a small machine has. */
  readonly scarce: readonly Resource[];
}

const resources = ['cpus', 'memory'] as const;
export type Resource = (typeof resources)[number];

const gibibyte = 1024 ** 3;
/** The default size of a simulated machine. Memory is in GiB. */
const defaultSize = { cpus: 4, memory: 8 };
const smallSize = { cpus: 2, memory: 4 };

/** Keeps the default size if the reservations fit. Otherwise doubles it until they also fit with one machine down. */
export function resourcesFor(
  services: readonly Mapping[],
  machines: number,
  settings: Settings,
): { readonly size: MachineSize; readonly machine: MachineRequest; readonly made: readonly Message[] } {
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
  const reserved = (what: Resource) => ({
    largest: Math.max(0, ...requests.map((each) => each[what])),
    all: requests.reduce((sum, each) => sum + each[what] * each.replicas, 0),
  });
  const isScarce = (what: Resource): boolean => {
    const { largest, all } = reserved(what);
    return Math.max(largest, all / Math.max(1, machines - 1)) > smallSize[what];
  };
  const needed = (what: Resource): number => {
    const { largest, all } = reserved(what);
    if (largest <= defaultSize[what] && all <= defaultSize[what] * machines) return defaultSize[what];
    let size = defaultSize[what];
    while (size < largest || size * Math.max(1, machines - 1) < 1.5 * all) size *= 2;
    return size;
  };
  // Make room for all tasks and their replacements on one machine, so that a guessed size never kills a container.
  const used = Math.ceil(
    (2 * services.reduce((sum, service) => sum + usedBytes(service, settings), 0)) / gibibyte,
  );
  const { cpus = needed('cpus') } = settings;
  const memory =
    settings.memory === undefined ? Math.max(needed('memory'), used) : parseBytes(settings.memory) / gibibyte;
  const isEnlarged = resources.some(
    (what) => settings[what] === undefined && needed(what) > defaultSize[what],
  );
  const amounts = new Map<string, number>();
  for (const { generic } of requests)
    for (const { kind, amount } of generic) amounts.set(kind, (amounts.get(kind) ?? 0) + amount);
  const generic = [...amounts].map(([kind, amount]) => `${kind}=${amount}`).join(',');
  const isDefault = cpus === defaultSize.cpus && memory === defaultSize.memory;
  return {
    size: { cpus, memory, scarce: resources.filter(isScarce) },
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

/** The bytes that the tasks of a service use if they all run on one machine. */
function usedBytes(service: Mapping, { images }: Settings): number {
  const image = stringAt(service, 'image');
  const use = memoryUse(profileOf(image, settingsOfImage(image, images)), {
    env: pairsAt(service, 'environment').map(([name, value]) => `${name}=${value}`),
    command: stringsAt(service, 'entrypoint'),
    args: stringsAt(service, 'command'),
  });
  return (use?.bytes ?? 0) * (numberAt(mappingAt(service, 'deploy') ?? new Map(), 'replicas') ?? 1);
}
