// The disk record of a standalone container. A task's container needs none: the task's record describes it.

import { equalData } from '../model/equal.ts';
import { type Container, diskKey, isUp } from './container.ts';
import type { AgentContext } from './context.ts';

export interface ContainerRecord
  extends Pick<
    Container,
    | 'id'
    | 'config'
    | 'imageId'
    | 'networks'
    | 'ports'
    | 'createdAt'
    | 'startedAt'
    | 'finishedAt'
    | 'exitCode'
    | 'restartCount'
    | 'manuallyStopped'
  > {
  readonly kind: 'container';
  readonly phase: 'created' | 'running' | 'exited';
}

/** Writes the record if it has changed since it was last written. */
export function saveStandalone(context: AgentContext, container: Container): void {
  const { id, config, imageId, networks, createdAt, startedAt, finishedAt, exitCode, saved } = container;
  const { ports, restartCount, manuallyStopped } = container;
  const phase = isUp(container) ? 'running' : container.phase === 'exited' ? 'exited' : 'created';
  const state = {
    phase,
    networks,
    ports,
    startedAt,
    finishedAt,
    exitCode,
    restartCount,
    manuallyStopped,
  } as const;
  const record: ContainerRecord = { kind: 'container', id, config, imageId, createdAt, ...state };
  if (equalData(saved, record)) return;
  container.saved = record;
  context.save(diskKey(container, 'state'), record);
}
