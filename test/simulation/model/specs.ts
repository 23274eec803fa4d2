// Spec builders for tests. Omitted fields get their defaults.

import {
  containerSpec,
  defaultClusterSpec,
  defaultEndpointSpec,
  defaultRestartDelay,
  defaultUpdateConfig,
  emptyPlacement,
  emptyResources,
  taskSpec,
} from '../../../src/simulation/model/defaults.ts';
import { noLabels } from '../../../src/simulation/model/labels.ts';
import type {
  ClusterSpec,
  ContainerSpec,
  EndpointSpec,
  Labels,
  Placement,
  PortConfig,
  Resources,
  RestartPolicy,
  ServiceMode,
  ServiceSpec,
  TaskSpec,
  UpdateConfig,
} from '../../../src/simulation/model/spec.ts';

/** The task spec of a service created with an image and nothing else. */
export function defaultTaskSpec(image: string): TaskSpec {
  return taskSpec({ container: containerSpec({ image }) });
}

export function updateConfig(partial: Partial<UpdateConfig>): UpdateConfig {
  return { ...defaultUpdateConfig, ...partial };
}

export function restartPolicy(partial: Partial<RestartPolicy>): RestartPolicy {
  return { condition: 'any', delay: defaultRestartDelay, maxAttempts: 0, ...partial };
}

export function portConfig(partial: Partial<PortConfig> & { readonly targetPort: number }): PortConfig {
  return { name: '', protocol: 'tcp', publishedPort: 0, publishMode: 'ingress', ...partial };
}

/** A service as a caller describes it: the required fields, and any of the others. */
export interface ServiceRequest {
  readonly name: string;
  readonly image: string;
  readonly labels?: Labels;
  /** Short for a replicated mode. `mode` takes precedence. */
  readonly replicas?: number;
  readonly mode?: ServiceMode;
  readonly container?: Partial<ContainerSpec>;
  readonly task?: Partial<TaskSpec>;
  readonly placement?: Partial<Placement>;
  readonly reservations?: Partial<Resources>;
  readonly limits?: Partial<Resources>;
  readonly restart?: Partial<RestartPolicy>;
  readonly update?: Partial<UpdateConfig>;
  readonly rollback?: Partial<UpdateConfig>;
  readonly endpoint?: Partial<EndpointSpec>;
}

/**
 * A complete service spec: replicated, with one replica, and without the blocks that the request does not
 * have.
 */
export function serviceSpec(request: ServiceRequest): ServiceSpec {
  return {
    name: request.name,
    labels: request.labels ?? noLabels,
    task: taskSpec({
      container: containerSpec({ image: request.image, ...request.container }),
      ...(request.placement && { placement: { ...emptyPlacement, ...request.placement } }),
      ...(request.reservations && { reservations: { ...emptyResources, ...request.reservations } }),
      ...(request.limits && { limits: { ...emptyResources, ...request.limits } }),
      ...(request.restart && { restart: restartPolicy(request.restart) }),
      ...request.task,
    }),
    mode: request.mode ?? { kind: 'replicated', replicas: request.replicas ?? 1 },
    ...(request.update && { update: updateConfig(request.update) }),
    ...(request.rollback && { rollback: updateConfig(request.rollback) }),
    ...(request.endpoint && { endpoint: { ...defaultEndpointSpec, ...request.endpoint } }),
  };
}

export function clusterSpec(partial: Partial<ClusterSpec> = {}): ClusterSpec {
  return { ...defaultClusterSpec, ...partial };
}
