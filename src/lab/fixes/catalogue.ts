// The spec edits that remedies (remedies.ts) consist of. forms.ts derives the user's commands from the edited spec.

import { defaultUpdateConfig } from '../../simulation/model/defaults.ts';
import { encodeBase64 } from '../../simulation/model/encoding/base64.ts';
import { setLabel } from '../../simulation/model/labels.ts';
import type {
  ContainerSpec,
  HealthCheck,
  Placement,
  PortConfig,
  Resources,
  RestartPolicy,
  ServiceSpec,
  TaskSpec,
  UpdateConfig,
} from '../../simulation/model/spec.ts';

export type SpecEdit = (spec: ServiceSpec) => ServiceSpec;

export function allEdits(...edits: readonly SpecEdit[]): SpecEdit {
  return (spec) => edits.reduce((changed, edit) => edit(changed), spec);
}

function task(change: (old: TaskSpec) => Partial<TaskSpec>): SpecEdit {
  return (spec) => ({ ...spec, task: { ...spec.task, ...change(spec.task) } });
}

function container(change: (old: ContainerSpec) => Partial<ContainerSpec>): SpecEdit {
  return task((old) => ({ container: { ...old.container, ...change(old.container) } }));
}

function placement(change: (old: Placement) => Partial<Placement>): SpecEdit {
  return task((old) => ({ placement: { ...old.placement, ...change(old.placement) } }));
}

/** A health check that inherits everything from the image: zero and the empty test mean "not set". */
const inheritedCheck: HealthCheck = {
  test: [],
  interval: 0,
  timeout: 0,
  retries: 0,
  startPeriod: 0,
  startInterval: 0,
};

export const edits = {
  force: () => task(({ forceUpdate }) => ({ forceUpdate: forceUpdate + 1 })),
  image: (image: string) => container(() => ({ image })),
  hostname: (hostname: string) => container(() => ({ hostname })),
  stopGracePeriod: (stopGracePeriod: number) => container(() => ({ stopGracePeriod })),
  replicas: (replicas: number) => (spec) => ({ ...spec, mode: { kind: 'replicated', replicas } }),
  global: () => (spec) => placement(() => ({ maxReplicas: 0 }))({ ...spec, mode: { kind: 'global' } }),
  /** What `--with-registry-auth` sends after a login. The simulated registry accepts any user. */
  registryLogin: () => container(() => ({ registryAuth: encodeBase64('{"username":"operator"}') })),
  replicasPerNode: (maxReplicas: number) => placement(() => ({ maxReplicas })),
  label: (key: string, value: string) => (spec) => ({ ...spec, labels: setLabel(spec.labels, key, value) }),
  addConstraints: (...added: readonly string[]) =>
    placement(({ constraints }) => ({ constraints: [...new Set([...constraints, ...added])] })),
  removeConstraints: (...removed: readonly string[]) =>
    placement(({ constraints }) => ({ constraints: constraints.filter((each) => !removed.includes(each)) })),
  correctConstraint: (written: string, meant: string) =>
    placement(({ constraints }) => ({
      constraints: [...new Set(constraints.map((each) => (each === written ? meant : each)))],
    })),
  spread: (label: string) => placement(({ spread }) => ({ spread: [...new Set([...spread, label])] })),
  correctPreference: (written: string, meant: string) =>
    placement(({ spread }) => ({ spread: [...spread.filter((each) => each !== written), meant] })),
  reservations: (change: Partial<Resources>) =>
    task(({ reservations }) => ({ reservations: { ...reservations, ...change } })),
  memoryLimit: (memoryBytes: number) => task(({ limits }) => ({ limits: { ...limits, memoryBytes } })),
  restart: (change: Partial<RestartPolicy>) =>
    task(({ restart }) => ({ restart: { condition: 'any', maxAttempts: 0, ...restart, ...change } })),
  update: (change: Partial<UpdateConfig>) => (spec) => ({
    ...spec,
    update: { ...defaultUpdateConfig, ...spec.update, ...change },
  }),
  rollback: (change: Partial<UpdateConfig>) => (spec) => ({
    ...spec,
    rollback: { ...defaultUpdateConfig, ...spec.rollback, ...change },
  }),
  /** Sets the order of rollbacks too, which would otherwise still run two tasks side by side. */
  stopFirst: () => (spec) => ({
    ...spec,
    ...(spec.update && { update: { ...spec.update, order: 'stop-first' } }),
    ...(spec.rollback && { rollback: { ...spec.rollback, order: 'stop-first' } }),
  }),
  healthCheck: (change: Partial<HealthCheck>) =>
    container(({ healthCheck }) => ({ healthCheck: { ...inheritedCheck, ...healthCheck, ...change } })),
  ports: (change: (port: PortConfig) => PortConfig) => (spec) => ({
    ...spec,
    ...(spec.endpoint && { endpoint: { ...spec.endpoint, ports: spec.endpoint.ports.map(change) } }),
  }),
  virtualIp: () => (spec) => ({ ...spec, endpoint: { ports: [], ...spec.endpoint, mode: 'vip' } }),
  network: (target: string) => task(({ networks }) => ({ networks: [...networks, { target, aliases: [] }] })),
  volume: (source: string, target: string) =>
    container(({ mounts }) => ({
      mounts: [
        ...mounts.filter((each) => each.target !== target),
        { type: 'volume', source, target, readOnly: false, driver: '', options: [] },
      ],
    })),
} satisfies Record<string, (...values: never) => SpecEdit>;
