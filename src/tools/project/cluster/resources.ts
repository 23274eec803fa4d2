// Sizes the machines of a generated swarm for the reservations of the stack.

import type { MachineRequest } from '../../../lab/setup/cluster.ts';
import { mappingAt, mappingsAt, numberAt, stringAt } from '../../../simulation/docker/compose/read.ts';
import type { Mapping } from '../../../simulation/docker/compose/value.ts';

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
): { readonly machine: MachineRequest; readonly made: readonly string[] } {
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
  const [cpus, memory] = [needed('cpus'), needed('memory')];
  const amounts = new Map<string, number>();
  for (const { generic } of requests)
    for (const { kind, amount } of generic) amounts.set(kind, (amounts.get(kind) ?? 0) + amount);
  const generic = [...amounts].map(([kind, amount]) => `${kind}=${amount}`).join(',');
  const isDefault = cpus === defaultSize.cpus && memory === defaultSize.memory;
  return {
    machine: {
      ...(!isDefault && { cpus, memory: `${memory}g` }),
      ...(generic !== '' && { generic }),
    },
    made: [
      ...(isDefault ? [] : [`machines with ${cpus} CPUs and ${memory} GiB, to fit the reservations`]),
      ...(generic === '' ? [] : [`machines with ${generic}`]),
    ],
  };
}
