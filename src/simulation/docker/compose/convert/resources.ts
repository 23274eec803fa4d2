// Converts compose resource limits and reservations for a task spec.

import type { ResourceRequirements } from '../../../engine/api.ts';
import type { Integer } from '../../../model/encoding/integer.ts';
import { parseCpus } from '../../service/numbers.ts';
import { integerAt, mappingAt, mappingsAt, stringAt } from '../read.ts';
import type { Mapping } from '../value.ts';

/** @throws ParseFailure if `cpus` is not a number */
export function convertResources(resources: Mapping): ResourceRequirements {
  const limits = mappingAt(resources, 'limits');
  const reservations = mappingAt(resources, 'reservations');
  return {
    Limits: limits === undefined ? undefined : { ...convertAmounts(limits), Pids: integerAt(limits, 'pids') },
    Reservations:
      reservations === undefined
        ? undefined
        : {
            ...convertAmounts(reservations),
            GenericResources: mappingsAt(reservations, 'generic_resources').map((resource) => {
              const discrete = mappingAt(resource, 'discrete_resource_spec');
              if (discrete === undefined) return {};
              return {
                DiscreteResourceSpec: {
                  Kind: stringAt(discrete, 'kind') || undefined,
                  Value: integerAt(discrete, 'value') || undefined,
                },
              };
            }),
          },
  };
}

function convertAmounts(amounts: Mapping): { readonly NanoCPUs: Integer; readonly MemoryBytes: Integer } {
  const cpus = stringAt(amounts, 'cpus');
  return { NanoCPUs: cpus === '' ? 0 : parseCpus(cpus), MemoryBytes: integerAt(amounts, 'memory') ?? 0 };
}
