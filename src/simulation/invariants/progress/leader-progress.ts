// Bounded progress: a leader that has nothing to write has done all that the store calls for, apart from what
// waits for a timer. The rules in this folder derive that work from the records, not from the components' code
// or queues, so they detect a missed wake-up at once, before a later event hides it.

import type { Invariant } from '../harness/invariant.ts';
import { allocatorRules } from './allocator.ts';
import { Backlog } from './backlog.ts';
import { orchestratorRules } from './orchestrators.ts';
import { roleRules } from './roles.ts';
import { schedulerRules } from './scheduler.ts';
import { updaterRules } from './updater.ts';
import { volumeRules } from './volumes.ts';

const components = [orchestratorRules, updaterRules, allocatorRules, schedulerRules, volumeRules, roleRules];

export const leaderProgress: Invariant = {
  id: 'progress/leader-progress',
  name: 'a leader that has nothing to write has done all that the store calls for, apart from what waits for a timer',
  watch: (assert) => ({
    leadership(leader) {
      const { host, state } = leader;
      const rules = components.map((rulesOf) => rulesOf(leader));
      const tasks = new Backlog(state, 'task', rules);
      const services = new Backlog(state, 'service', rules);
      const nodes = new Backlog(state, 'node', rules);
      const networks = new Backlog(state, 'network', rules);
      const volumes = new Backlog(state, 'volume', rules);
      const backlogs = [networks, services, tasks, nodes, volumes];
      /** The services and nodes whose own records have changed since the last tick. */
      const edited = { service: new Set<string>(), node: new Set<string>() };
      networks.addAll(state.list('network'));
      return {
        applied(write) {
          for (const { applied } of rules) applied?.(write);
          for (const { kind, id } of write.actions) {
            if (kind === 'service' || kind === 'node') edited[kind].add(id);
            else if (kind === 'network') networks.add(id);
          }
        },
        settled(changed) {
          for (const id of changed.tasks) tasks.add(id);
          for (const id of changed.services) services.add(id);
          for (const id of changed.nodes) nodes.add(id);
          for (const id of edited.service) tasks.addAll(state.tasksOfService(id));
          for (const id of edited.node) tasks.addAll(state.tasksOfNode(id));
          if (edited.node.size > 0) services.addAll(state.list('service'));
          volumes.addAll(state.list('volume'));
          edited.service.clear();
          edited.node.clear();
        },
        idle() {
          for (const backlog of backlogs) {
            const overdue = backlog.tick();
            assert(overdue === undefined, () => `${host} has nothing to write, but ${overdue?.what}`);
          }
        },
      };
    },
  }),
};
