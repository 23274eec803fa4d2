// For each kind of false claim that swarmlab has made, a mutant that brings it back. The auditor must report it.

import type { Mutant } from './mutant.ts';

const phases = 'src/lab/observe/outages/phases.ts';

const faults: readonly Omit<Mutant, 'id' | 'caughtIn'>[] = [
  {
    title: 'a task serves before its program listens',
    file: 'src/lab/observe/outages/service-outages.ts',
    anchor: 'hasStarted(running, world) ? world.now : startTimeOf(running, world)',
    replacement: 'world.now',
  },
  {
    title: 'a node that is marked down is traced back to the election',
    file: 'src/lab/explain/origins/causes.ts',
    anchor: "event.after.status.state !== 'down'",
    replacement: 'true',
  },
  {
    title: 'any brief state is the cause of a long outage',
    file: 'src/lab/observe/cause/outage-causes.ts',
    anchor: '(isMostlyCalm ? calm : readings)',
    replacement: 'readings',
  },
  {
    title: 'an invariant keeps its violation for good',
    file: 'src/lab/api/invariant.ts',
    anchor: ' && checkedAt === swarm.world.handled',
    replacement: '',
  },
  {
    title: 'a report has only the figures of the run without repairs',
    file: 'src/tools/diagnosis/outage.ts',
    anchor: 'if (!isRepairedInTime) return outage;',
    replacement: 'return outage;',
  },
  {
    title: 'a loop is a phase only while it goes on',
    file: phases,
    anchor: 'const loop = step && loopAround(',
    replacement: 'const loop = !isOpen ? undefined : step && loopAround(',
  },
  {
    title: 'a majority without a leader has no quorum',
    file: 'src/lab/observe/cause/votes.ts',
    anchor: 'of > 0 && group.length >= needed',
    replacement: 'false',
  },
  {
    title: 'the stack check blames the attempts that a spec limits',
    file: 'src/tools/stack-check/judge/recovery.ts',
    anchor: "  if (refusal?.by === 'condition' && refusal.policy",
    replacement: `  const attempts = service.spec.task.restart?.maxAttempts;
  if (attempts) return { ...neverBack, why: msg('restartGivesUp', attempts), cause: [...policy, 'max_attempts'] };
  if (refusal?.by === 'condition' && refusal.policy`,
  },
  {
    title: 'the oldest open wait is the last phase',
    file: phases,
    anchor: 'const [step] = candidates',
    replacement: 'const [step] = (spans.some(isSpare) ? spans.filter(isSpare) : candidates)',
  },
  {
    title: 'the join of an overlay counts as scheduling',
    file: phases,
    anchor: "if (kind === 'scheduling' && end - span.from > longestScheduling) return { kind: 'other' };",
    replacement: "if (kind === 'overlay join') return { kind: 'scheduling' };",
  },
  {
    title: 'the forecast watches only the states of tasks',
    file: 'src/lab/explain/future/look-ahead.ts',
    anchor: '...this.#unreported.values(), ...programs]',
    replacement: ']',
  },
  {
    title: 'the chain omits the command of a rollback',
    file: 'src/lab/explain/services/update.ts',
    anchor: "began?.origin?.job.reactor === 'control' ? began : undefined",
    replacement: 'undefined',
  },
  {
    title: 'a caveat says that a stack is missing',
    file: 'src/tools/sweep/workload-caveats.ts',
    anchor: 'and the script went on`',
    replacement: 'and the script went on without its stack`',
  },
];

export const claimMutants: readonly Mutant[] = faults.map((fault, i) => ({
  ...fault,
  id: `C-${i + 1}`,
  caughtIn: 'test/audit/incidents.slow.test.ts',
}));
