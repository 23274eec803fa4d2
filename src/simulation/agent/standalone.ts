// Standalone containers (`docker run`): their creation, and their recovery when the daemon starts.

import type { ContainerConfig } from './config.ts';
import {
  type Container,
  createContainer,
  diskKey,
  isStandalone,
  type KeptContainer,
  lostExitCode,
  restoreLayer,
} from './container.ts';
import { generateName } from './container-names.ts';
import type { ContainerRecord } from './container-record.ts';
import type { AgentContext, AgentRecord } from './context.ts';
import { reconcile, shouldRestart, startManually } from './lifecycle.ts';
import { createAnonymousVolumes } from './mounts.ts';
import { adoptContainer } from './program.ts';
import { type AgentState, addContainer } from './state.ts';

/** What `docker rename` and `docker update` can change. */
export type ContainerChange = Partial<Pick<ContainerConfig, 'name' | 'restart' | 'request'>>;

/**
 * Creates a container. The caller has checked its image and that its name is free, and created its named volumes.
 * @returns the container, or why one of its anonymous volumes cannot be created
 */
export function createStandalone(
  context: AgentContext,
  state: AgentState,
  config: ContainerConfig,
): Container | string {
  const container = createContainer(
    context,
    { ...config, name: config.name || generateName(context, state) },
    undefined,
  );
  const error = createAnonymousVolumes(context, container);
  if (error !== undefined) return error;
  addContainer(state, container);
  reconcile(context, state, container);
  return container;
}

/**
 * Loads the standalone containers from the disk (moby: daemon/daemon.go, restore).
 * @param kept the containers that survived a replacement of the node's program
 */
export function restoreStandalone(
  context: AgentContext,
  state: AgentState,
  saved: ReadonlyMap<string, AgentRecord>,
  kept: readonly KeptContainer[],
): void {
  const records = [...saved.values()].filter((record) => record.kind === 'container');
  for (const record of records.sort((a, b) => a.createdAt - b.createdAt)) {
    const container = loadContainer(context, record);
    const log = saved.get(diskKey(container, 'log'));
    container.lines = log?.kind === 'log' ? log.lines : [];
    container.written = container.lines.length;
    restoreLayer(container, saved);
    addContainer(state, container);
    const running = kept.find(({ id, phase }) => id === container.id && phase === 'running');
    if (running !== undefined) adoptContainer(context, container, running);
    reconcile(context, state, container);
  }
}

/** Starts the restored containers whose restart policy asks for it, and returns their keys. */
export function restartStandalone(
  context: AgentContext,
  state: AgentState,
  isDue: (container: Container) => boolean = () => true,
): readonly string[] {
  const due = [...state.containers.values()]
    .filter((container) => isStandalone(container) && container.phase === 'exited' && isDue(container))
    .filter((container) => shouldRestart({ ...container, restartCount: 0 }));
  for (const container of due) {
    startManually(context, state, container);
    reconcile(context, state, container);
  }
  return due.map(({ key }) => key);
}

function loadContainer(context: AgentContext, record: ContainerRecord): Container {
  const { kind: _, phase, ...fields } = record;
  const starts = phase === 'created' ? 0 : 1;
  return {
    ...createContainer(context, record.config, undefined, record.id),
    ...fields,
    networked: record.networks.some(({ attachmentId }) => attachmentId !== undefined),
    // If the disk says that the container is running, the machine went down while it ran.
    ...(phase === 'running' && { exitCode: lostExitCode, finishedAt: context.now() }),
    phase: phase === 'created' ? 'created' : 'exited',
    starts,
    exits: starts,
    saved: record,
  };
}
