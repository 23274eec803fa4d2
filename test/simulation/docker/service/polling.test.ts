// A command that waits for a service lists its tasks at every poll.

import { assert, expect, test, vi } from 'vitest';
import { createLab } from '../../../../src/apps/library/create-lab.ts';
import { task } from '../../../../src/simulation/engine/api/task.ts';

test('the polls for a large job encode and parse only the tasks that have changed', () => {
  const completions = 150;
  const lab = createLab({ managers: 1, workers: 1, seed: 1 });
  assert(task.structure.kind === 'struct');
  const encode = vi.spyOn(task.structure, 'members');
  const parse = vi.spyOn(JSON, 'parse');
  const job = `--mode replicated-job --replicas ${completions} --max-concurrent 5`;
  lab.docker(`service create -q --name batch ${job} alpine true`);
  const parsedTasks = parse.mock.calls.flatMap(([text]) => text.match(/"DesiredState"/g) ?? []);
  const counts = [parsedTasks.length, encode.mock.calls.length];
  parse.mockRestore();
  encode.mockRestore();
  // A task passes through fewer than ten states.
  for (const count of counts) {
    expect(count).toBeGreaterThanOrEqual(completions);
    expect(count).toBeLessThan(10 * completions);
  }
});
