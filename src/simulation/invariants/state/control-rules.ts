// The reference model of which control calls must be rejected in a given state. It shares no code with
// `src/simulation/manager/control`, and does not model the order of the checks or the texts of the errors.

import type { ManagerState } from '../../manager/state.ts';
import type { ControlChange } from '../../model/calls.ts';
import { equalData } from '../../model/equal.ts';
import { attempt, CallFailure } from '../../model/failure.ts';
import type { CallError } from '../../model/messages.ts';
import type { Kind, Records } from '../../model/objects.ts';
import type { FileSpec, PortConfig, ServiceSpec } from '../../model/spec.ts';
import { TaskState } from '../../model/state.ts';
import {
  predefinedLabel,
  validateClusterSpec,
  validateConfigSpec,
  validateNetworkSpec,
  validateSecretSpec,
  validateServiceSpec,
} from '../../model/validate.ts';

/** A reason to reject a call, and whether it applies. */
export type Rule = readonly [code: CallError['code'], reason: string, applies: boolean];

type Tables = ManagerState['store']['tables'];
type CallOf<Method> = Extract<ControlChange, { readonly method: Method }>;

/** The rules that require the call to be rejected. Whether a demotion keeps the quorum is not among them. */
export function reasonsToReject(call: ControlChange, manager: ManagerState): readonly Rule[] {
  return rulesOf(call, manager).filter(([, , applies]) => applies);
}

function rulesOf(call: ControlChange, manager: ManagerState): readonly Rule[] {
  const { tables } = manager.store;
  const [cluster] = tables.cluster.values();
  switch (call.method) {
    case 'service.create':
      return [
        ...serviceRules(tables, call.spec),
        nameIsFree(tables.service, call.spec.name, 'AlreadyExists'),
      ];
    case 'service.update':
      return serviceUpdateRules(tables, call);
    case 'service.remove':
      return [exists(tables.service.get(call.serviceId))];
    case 'node.update':
    case 'node.remove':
      return nodeRules(manager, call);
    case 'network.create':
      return [
        isValid(() => validateNetworkSpec(call.spec)),
        nameIsFree(tables.network, call.spec.name, 'AlreadyExists'),
        [
          'AlreadyExists',
          'there is an ingress network',
          call.spec.ingress && ingressOf(tables) !== undefined,
        ],
      ];
    case 'network.remove':
      return networkRemovalRules(tables, call.networkId);
    case 'network.attach': {
      const network = tables.network.get(call.target) ?? named(tables.network, call.target);
      return [
        exists(network),
        ['PermissionDenied', 'it is not attachable', network?.spec.attachable === false],
      ];
    }
    case 'network.detach': {
      const task = tables.task.get(call.taskId);
      return [exists(task), ['PermissionDenied', 'it is on another node', task?.nodeId !== call.nodeId]];
    }
    case 'config.create':
      return [
        isValid(() => validateConfigSpec(call.spec)),
        nameIsFree(tables.config, call.spec.name, 'AlreadyExists'),
      ];
    case 'secret.create':
      return [
        isValid(() => validateSecretSpec(call.spec)),
        nameIsFree(tables.secret, call.spec.name, 'AlreadyExists'),
      ];
    case 'config.update':
      return fileUpdateRules(tables.config.get(call.configId), call);
    case 'secret.update':
      return fileUpdateRules(tables.secret.get(call.secretId), call);
    case 'config.remove':
      return [exists(tables.config.get(call.configId)), fileIsUnused(tables, 'configs', call.configId)];
    case 'secret.remove':
      return [exists(tables.secret.get(call.secretId)), fileIsUnused(tables, 'secrets', call.secretId)];
    case 'volume.create':
    case 'volume.update':
    case 'volume.remove':
      return volumeRules(tables, call);
    case 'cluster.update':
      return [
        exists(cluster),
        isValid(() => validateClusterSpec(call.spec)),
        isCurrent(cluster, call.version),
      ];
    case 'swarm.join':
      return [
        [
          'InvalidArgument',
          'the token is wrong',
          !Object.values(cluster?.joinTokens ?? {}).includes(call.token),
        ],
      ];
    case 'swarm.renew':
      return [exists(tables.node.get(call.nodeId))];
  }
}

function exists(record: object | undefined): Rule {
  return ['NotFound', 'it does not exist', record === undefined];
}

function isCurrent(record: Records[Kind] | undefined, version: number): Rule {
  return ['Unknown', `version ${version} is out of date`, record?.meta.version !== version];
}

/** The rule that a spec is valid. It reuses the real validation, which is outside the manager and has its own tests. */
function isValid(validate: () => void): Rule {
  const passes = attempt(CallFailure, () => {
    validate();
    return true;
  });
  return ['InvalidArgument', 'the spec is invalid', passes === undefined];
}

type NamedRecord = { readonly spec: { readonly name: string } };

function named<R extends NamedRecord>(table: ReadonlyMap<string, R>, name: string): R | undefined {
  return [...table.values()].find(({ spec }) => spec.name.toLowerCase() === name.toLowerCase());
}

function nameIsFree(table: ReadonlyMap<string, NamedRecord>, name: string, code: CallError['code']): Rule {
  return [code, `the name ${name} is taken`, named(table, name) !== undefined];
}

function ingressOf({ network }: Tables): Records['network'] | undefined {
  return [...network.values()].find(({ spec }) => spec.ingress);
}

function isAttached({ task }: ServiceSpec, network: Records['network'] | undefined): boolean {
  return task.networks.some(({ target }) => target === network?.id || target === network?.spec.name);
}

function needsIngress({ endpoint }: ServiceSpec): boolean {
  return endpoint?.ports.some(({ publishMode }) => publishMode === 'ingress') === true;
}

/** @param effective the spec that the service would have, which differs from `spec` in a rollback */
function serviceRules(
  tables: Tables,
  spec: ServiceSpec,
  self?: Records['service'],
  effective = spec,
): Rule[] {
  const ingress = ingressOf(tables);
  const { secrets, configs } = spec.task.container;
  const wanted = equalData(spec.endpoint, self?.spec.endpoint) ? [] : (spec.endpoint?.ports ?? []);
  const taken = [...tables.service.values()]
    .filter((other) => other !== self)
    .flatMap((other) => [...(other.spec.endpoint?.ports ?? []), ...(other.endpoint?.ports ?? [])]);
  return [
    isValid(() => validateServiceSpec(spec)),
    ['InvalidArgument', 'it is attached to the ingress network', isAttached(spec, ingress)],
    ['FailedPrecondition', 'there is no ingress network', ingress === undefined && needsIngress(effective)],
    ['InvalidArgument', 'a port is taken', wanted.some((port) => taken.some((other) => clash(port, other)))],
    ['InvalidArgument', 'a secret is missing', secrets.some(({ id }) => !tables.secret.has(id))],
    ['InvalidArgument', 'a config is missing', configs.some(({ id }) => !tables.config.has(id))],
  ];
}

/** Whether two ports conflict: they have the same fixed number and protocol, and are not both in host mode (R-A33). */
function clash(one: PortConfig, other: PortConfig): boolean {
  const isSame = one.publishedPort === other.publishedPort && one.protocol === other.protocol;
  return isSame && one.publishedPort !== 0 && [one, other].some(({ publishMode }) => publishMode !== 'host');
}

function serviceUpdateRules(tables: Tables, call: CallOf<'service.update'>): Rule[] {
  const { serviceId, spec, version, rollback } = call;
  const service = tables.service.get(serviceId);
  const effective = rollback === undefined ? spec : service?.previousSpec;
  return [
    ...serviceRules(tables, spec, service, effective),
    ['InvalidArgument', 'the ID is empty', serviceId === ''],
    exists(service),
    isCurrent(service, version),
    ['Unimplemented', 'the mode changes', spec.mode.kind !== service?.spec.mode.kind],
    ['Unimplemented', 'the name changes', spec.name !== service?.spec.name],
    ['FailedPrecondition', 'there is no previous spec', effective === undefined],
  ];
}

/** The reasons to reject the update, demotion or removal of a node (R-R130, R-R140). */
function nodeRules({ store, members }: ManagerState, call: CallOf<'node.update' | 'node.remove'>): Rule[] {
  const node = store.tables.node.get(call.nodeId);
  const isManager = node?.spec.role === 'manager';
  const isMember = [...members.values()].some(({ nodeId }) => nodeId === call.nodeId);
  if (call.method === 'node.remove') {
    return [
      exists(node),
      ['FailedPrecondition', 'it is a Raft member', isManager && isMember],
      ['FailedPrecondition', 'it is ready', !call.force && node?.status.state === 'ready'],
    ];
  }
  const demotes = isManager && call.spec.role === 'worker';
  const isLast = (): boolean =>
    [...store.tables.node.values()].every((each) => (each.role === 'manager') === (each === node));
  return [
    exists(node),
    isCurrent(node, call.version),
    ['FailedPrecondition', 'it is the last manager', demotes && isLast()],
    ['NotFound', 'it is not a Raft member', demotes && !isMember],
  ];
}

function networkRemovalRules(tables: Tables, id: string): Rule[] {
  const network = tables.network.get(id);
  const specs = [...tables.service.values()].map(({ spec }) => spec);
  const hasTask = [...tables.task.values()].some(
    ({ desiredState, status, networks }) =>
      Math.max(desiredState, status.state) <= TaskState.Running &&
      networks.some(({ networkId }) => networkId === id),
  );
  const isPredefined = network?.spec.labels.some(([key]) => key === predefinedLabel) === true;
  return [
    exists(network),
    ['FailedPrecondition', 'it is predefined', isPredefined],
    ['FailedPrecondition', 'a service uses it', specs.some((spec) => isAttached(spec, network))],
    ['FailedPrecondition', 'a port is published', network?.spec.ingress === true && specs.some(needsIngress)],
    ['FailedPrecondition', 'a task uses it', hasTask],
  ];
}

function fileUpdateRules(
  file: Records['config' | 'secret'] | undefined,
  { version, spec }: { readonly version: number; readonly spec: FileSpec },
): Rule[] {
  return [
    exists(file),
    isCurrent(file, version),
    ['InvalidArgument', 'the name changes', spec.name !== file?.spec.name],
    ['InvalidArgument', 'the data changes', spec.data !== '' && spec.data !== file?.spec.data],
  ];
}

function fileIsUnused({ service }: Tables, field: 'configs' | 'secrets', id: string): Rule {
  const isUsed = [...service.values()].some(({ spec }) =>
    spec.task.container[field].some((file) => file.id === id),
  );
  return ['InvalidArgument', 'a service uses it', isUsed];
}

const fixedVolumeFields = [
  'name',
  'group',
  'driver',
  'scope',
  'sharing',
  'access',
  'requisite',
  'preferred',
] as const;

function volumeRules(
  tables: Tables,
  call: CallOf<'volume.create' | 'volume.update' | 'volume.remove'>,
): Rule[] {
  if (call.method === 'volume.create') {
    const { name, driver, secrets } = call.spec;
    return [
      ['InvalidArgument', 'the name or the driver is empty', name === '' || driver === ''],
      ['InvalidArgument', 'a secret is missing', secrets.some(({ secret }) => !tables.secret.has(secret))],
      nameIsFree(tables.volume, name, 'Unknown'),
    ];
  }
  const volume = tables.volume.get(call.volumeId);
  if (call.method === 'volume.remove')
    return [
      exists(volume),
      ['FailedPrecondition', 'it is in use', !call.force && volume?.publish.length !== 0],
    ];
  const changes = fixedVolumeFields.some((field) => !equalData(call.spec[field], volume?.spec[field]));
  return [
    exists(volume),
    isCurrent(volume, call.version),
    ['InvalidArgument', 'a fixed field changes', changes],
  ];
}
