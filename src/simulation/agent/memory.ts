// The kernel's OOM killer (linux: mm/oom_kill.c). A container uses only the memory that is declared for its program
// (`behaviour.usage`), and takes all of it as the program starts. Machines have no swap space.

import { millisecond } from '../model/duration.ts';
import type { Settings } from '../model/spec.ts';
import type { Container } from './container.ts';
import type { AgentContext } from './context.ts';
import { setTimer } from './program.ts';
import type { AgentState } from './state.ts';

/**
 * The kinds of timer at which the kernel kills a container: for exceeding its limit, or because the machine is full.
 */
export const memoryKills = ['memory-limit', 'machine-memory'] as const;

/** How long a program takes to fill its memory. */
const fillTime = 100 * millisecond;
/** An `oom_score_adj` counts in thousandths of the machine's memory. A value of -1,000 exempts a process. */
const maxAdjustment = 1_000;

export function statedBytes({ behaviour }: Container): number {
  return behaviour.usage?.memoryBytes ?? 0;
}

/** A container's memory limit and `oom_score_adj`. A value from `docker update` overrides the spec of its task. */
function settingsOf(
  { tasks }: AgentState,
  { config, taskId }: Container,
): { readonly limit: number; readonly adjustment: number } {
  const { Memory, OomScoreAdj }: Settings = Object(config.request?.HostConfig);
  const spec = tasks.get(taskId)?.task.spec;
  return {
    limit: Number(Memory) || spec?.limits.memoryBytes || Number.POSITIVE_INFINITY,
    adjustment: Number(OomScoreAdj || spec?.container.settings?.OomScoreAdj || 0),
  };
}

export function exceedsMemoryLimit(state: AgentState, container: Container): boolean {
  return statedBytes(container) > settingsOf(state, container).limit;
}

function holdsMemory(container: Container): boolean {
  const { phase, timers } = container;
  return phase === 'running' && statedBytes(container) > 0 && !memoryKills.some((kill) => timers.has(kill));
}

/**
 * Lets a container that has started, or has a new limit, take its memory. Whenever the machine is full, the container
 * with the highest OOM score is killed. The growing container has only what was free by then, so another one often
 * dies.
 */
export function claimMemory(context: AgentContext, state: AgentState, container: Container): void {
  if (!holdsMemory(container)) return;
  const total = context.description().resources.memoryBytes;
  const wanted = Math.min(statedBytes(container), settingsOf(state, container).limit);
  const score = (each: Container, bytes = statedBytes(each)): number => {
    const { adjustment } = settingsOf(state, each);
    return adjustment === -maxAdjustment
      ? Number.MIN_SAFE_INTEGER
      : bytes + (adjustment * total) / maxAdjustment;
  };
  const others = [...state.containers.values()]
    .filter((each) => each !== container && holdsMemory(each))
    .sort((a, b) => score(b) - score(a));
  let free = others.reduce((left, each) => left - statedBytes(each), total);
  for (const other of others) {
    if (wanted <= free || score(other) <= score(container, free)) break;
    setTimer(context, other, 'machine-memory', fillTime);
    free += statedBytes(other);
  }
  if (wanted > free) setTimer(context, container, 'machine-memory', fillTime);
  else if (exceedsMemoryLimit(state, container)) setTimer(context, container, 'memory-limit', fillTime);
}
