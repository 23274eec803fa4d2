// Machines that are large enough for what services reserve.

import { mappingAt, mappingsAt, numberAt, stringAt } from '../../docker/compose/read.ts';
import type { Mapping } from '../../docker/compose/value.ts';
import type { MachineRequest } from '../../lab/cluster.ts';

const gibibyte = 1024 ** 3;
/** What a machine of the lab has. */
const usual = { cpus: 4, memory: 8 };

/** Machines with room for what the services reserve, also when one of them is away, unless the usual ones have room for it as it is. */
export function roomFor(
  services: readonly Mapping[],
  machines: number,
): { readonly machine: MachineRequest; readonly made: readonly string[] } {
  const asked = services.map((service) => {
    const deploy = mappingAt(service, 'deploy') ?? new Map();
    const reservations = mappingAt(mappingAt(deploy, 'resources') ?? new Map(), 'reservations') ?? new Map();
    const copies = stringAt(deploy, 'mode') === 'global' ? machines : (numberAt(deploy, 'replicas') ?? 1);
    const generic = mappingsAt(reservations, 'generic_resources').flatMap((resource) => {
      const discrete = mappingAt(resource, 'discrete_resource_spec') ?? new Map();
      return [{ kind: stringAt(discrete, 'kind'), amount: (numberAt(discrete, 'value') ?? 0) * copies }];
    });
    const cpus = Number(stringAt(reservations, 'cpus') || '0');
    return { cpus, memory: (numberAt(reservations, 'memory') ?? 0) / gibibyte, copies, generic };
  });
  const needed = (what: 'cpus' | 'memory'): number => {
    const largest = Math.max(0, ...asked.map((each) => each[what]));
    const all = asked.reduce((sum, each) => sum + each[what] * each.copies, 0);
    if (largest <= usual[what] && all <= usual[what] * machines) return usual[what];
    let size = usual[what];
    while (size < largest || size * Math.max(1, machines - 1) < 1.5 * all) size *= 2;
    return size;
  };
  const [cpus, memory] = [needed('cpus'), needed('memory')];
  const amounts = new Map<string, number>();
  for (const { generic } of asked)
    for (const { kind, amount } of generic) amounts.set(kind, (amounts.get(kind) ?? 0) + amount);
  const generic = [...amounts].map(([kind, amount]) => `${kind}=${amount}`).join(',');
  const isUsual = cpus === usual.cpus && memory === usual.memory;
  return {
    machine: {
      ...(!isUsual && { cpus, memory: `${memory}g` }),
      ...(generic !== '' && { generic }),
    },
    made: [
      ...(isUsual
        ? []
        : [`each machine has ${cpus} CPUs and ${memory} GiB, for the services reserve so much`]),
      ...(generic === '' ? [] : [`each machine has ${generic}`]),
    ],
  };
}
