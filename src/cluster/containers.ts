// Manual container commands on a node: `docker kill`, `stop` and `rm`, and a simulated hang.

import { type AgentState, withContainer } from '../agent/agent.ts';
import type { AgentContext } from '../agent/context.ts';
import { hangContainer, killContainer, signalContainer, stopManually } from '../agent/program.ts';
import { dropContainer } from '../agent/task.ts';
import { unreachable } from '../sim/assert.ts';
import type { NodeCommand } from './types.ts';

/** Applies a command to the container of a task. */
export function handleContainer(
  context: AgentContext,
  agent: AgentState,
  command: Extract<NodeCommand, { readonly taskId: string }>,
): void {
  withContainer(context, agent, command.taskId, (container) => {
    switch (command.kind) {
      case 'node.kill':
        killContainer(context, container);
        return;
      case 'node.signal':
        signalContainer(context, container, command.signal);
        return;
      case 'node.stop':
        stopManually(context, container, command.signal, command.grace);
        return;
      case 'node.remove-container':
        dropContainer(context, agent, container);
        return;
      case 'node.hang':
        hangContainer(context, container);
        return;
      default:
        unreachable(command);
    }
  });
}
