// A scheduling decision: what a pass has decided about a task and must still write. Plain data.

import type { Task, TaskStatus, VolumeAttachment } from '../../model/objects.ts';
import type { GenericResource } from '../../model/spec.ts';

/** The new state of a task. */
export interface Decision {
  /** The task as it was at the decision. */
  readonly task: Task;
  /** The node that counts the task from now on; empty when the task has no node. */
  readonly nodeId: string;
  /** Its new status. Tasks that are placed together share one object. */
  readonly status: TaskStatus;
  readonly held: readonly GenericResource[];
  readonly volumes: readonly VolumeAttachment[];
}
