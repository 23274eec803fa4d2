// Numbers the versions of each service, so that a version looks the same in every chart of a run.

import { watchCommits } from '../../lab/observe/events/change-feed.ts';
import { raftGroups } from '../../lab/observe/raft/groups.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { equalData } from '../../simulation/model/equal.ts';
import type { Task } from '../../simulation/model/objects.ts';

export class TaskVersions {
  /** Each task as it was first seen, by its ID. */
  readonly #tasks = new Map<string, Task>();
  /** The versions that have a number, by the name of their service. */
  readonly #versions = new Map<string, unknown[]>();

  watch(swarm: Swarm): void {
    for (const { state } of raftGroups(swarm))
      for (const task of state.list('task')) this.#tasks.set(task.id, task);
    watchCommits(swarm.world, ({ events }) => {
      for (const event of events)
        if (event.kind === 'task' && event.action !== 'remove' && !this.#tasks.has(event.id))
          this.#tasks.set(event.id, event.after);
    });
  }

  /** Counts from 0, in the order of the calls. Tasks have the same version if they have the same spec and ports. */
  of(service: string, taskId: string): number {
    const task = this.#tasks.get(taskId);
    const version = [task?.spec, task?.endpoint?.spec?.ports ?? []];
    const known = this.#versions.get(service) ?? [];
    this.#versions.set(service, known);
    const index = known.findIndex((each) => equalData(each, version));
    return index < 0 ? known.push(version) - 1 : index;
  }
}
