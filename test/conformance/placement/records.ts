// Builds store records from recordings.

import { makeLabels } from '../../../src/simulation/model/labels.ts';
import type { Meta, Service } from '../../../src/simulation/model/objects.ts';
import type { GenericResource } from '../../../src/simulation/model/spec.ts';
import { makeService, type NewRecord } from '../../simulation/manager/fixtures.ts';
import { portConfig, serviceSpec } from '../../simulation/model/specs.ts';
import type { RecordedNode, RecordedService } from './schema.ts';

/** Store metadata for a record that has never been stored. */
export const unstored: Meta = { version: 0, createdAt: 0, updatedAt: 0 };

export function nodeRecord(node: RecordedNode): NewRecord<'node'> {
  const { id, role, addr, avail, state } = node;
  return {
    id,
    role,
    spec: { name: '', labels: makeLabels([...node.labels]), role, availability: avail },
    status: { state, message: '', addr },
    attachments: [],
    ...(!node.noDescription && {
      description: {
        hostname: node.host ?? id,
        platform: { os: node.os, architecture: node.arch },
        resources: { nanoCpus: node.cpu, memoryBytes: node.mem, generic: offered(node) },
        engineVersion: '28.2.2',
        engineLabels: makeLabels([...node.engineLabels]),
        plugins: node.plugins.map((plugin) => {
          const [type, name] = halves(plugin);
          return { type, name };
        }),
      },
    }),
  };
}

function offered({ generic, named }: RecordedNode): GenericResource[] {
  return [
    ...[...generic].map(([kind, value]) => ({ kind, value })),
    ...[...named].flatMap(([kind, names]) => names.map((name) => ({ kind, named: name }))),
  ];
}

export function serviceRecord(service: RecordedService): NewRecord<'service'> {
  const { id, volumeDriver, logDriver } = service;
  const ports = service.hostPorts.map((text) => {
    const [protocol, port] = halves(text);
    const number = Number(port);
    return portConfig({
      protocol: protocolOf(protocol),
      targetPort: number,
      publishedPort: number,
      publishMode: 'host',
    });
  });
  const mount = { type: 'volume', source: 'data', target: '/data', readOnly: false, options: [] } as const;
  return makeService({
    id,
    spec: serviceSpec({
      name: id,
      image: 'nginx',
      mode:
        service.mode === 'global' ? { kind: 'global' } : { kind: 'replicated', replicas: service.pending },
      container: { mounts: volumeDriver === undefined ? [] : [{ ...mount, driver: volumeDriver }] },
      reservations: {
        nanoCpus: service.cpu,
        memoryBytes: service.mem,
        generic: [...service.generic].map(([kind, value]) => ({ kind, value })),
      },
      placement: {
        constraints: service.constraints,
        spread: service.prefs,
        maxReplicas: service.maxReplicas,
        platforms: service.platforms.map((platform) => {
          const [os, architecture] = halves(platform);
          return { os, architecture };
        }),
      },
      task: logDriver === undefined ? {} : { logDriver: { name: logDriver, options: [] } },
      ...(ports.length > 0 && { endpoint: { mode: 'dnsrr', ports } }),
    }),
  });
}

/** A task's ports as the allocator would assign them. */
export function endpointOf({ spec }: Pick<Service, 'spec'>): Pick<NewRecord<'task'>, 'endpoint'> {
  if (spec.endpoint === undefined) return {};
  return { endpoint: { spec: spec.endpoint, ports: spec.endpoint.ports, virtualIps: [] } };
}

function protocolOf(text: string): 'tcp' | 'udp' | 'sctp' {
  if (text === 'tcp' || text === 'udp' || text === 'sctp') return text;
  throw new Error(`${text} is not a protocol`);
}

/** `type/name`, cut at the first slash. */
function halves(text: string): [string, string] {
  const slash = text.indexOf('/');
  return slash < 0 ? [text, ''] : [text.slice(0, slash), text.slice(slash + 1)];
}
