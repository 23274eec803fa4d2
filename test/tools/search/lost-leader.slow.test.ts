// Searches cover a swarm with a history, and a task that changes just after the leader's loss.

import { expect, test } from 'vitest';
import { scheduleText } from '../../../src/lab/session/faults/schedule.ts';
import type { FaultOptions } from '../../../src/tools/search/fault-options.ts';
import { type PlannedCase, planCases } from '../../../src/tools/search/plan.ts';
import { CaseRunner } from '../../../src/tools/search/runner.ts';
import { script } from '../campaign/harness.ts';

/** Plans a search, and runs the chosen cases until one fails. */
async function search(
  lines: readonly string[],
  options: FaultOptions,
  isChosen: (each: PlannedCase) => boolean,
) {
  const subject = { workload: script(lines.join('\n')) };
  const cases = (await planCases(subject, ['1'], options)).stages.flat().filter(isChosen);
  const runner = new CaseRunner(subject, options);
  for (const each of cases) {
    const { run, causes, broken } = await runner.run(each);
    const [failure] = run.session.properties.failures;
    if (broken && failure)
      return { cause: causes.of(failure)?.kind, faults: scheduleText(run.session.faults.schedule) };
  }
  return { runs: cases.length };
}

const update = (flags: string) => [
  'lab cluster --managers 3 --workers 2',
  `docker service create -q --name web --replicas 5 ${flags} app:1`,
  "lab property 'converged web within 3m'",
  'lab faults begin',
  'docker service update -d --image app:2 web',
];
const hasHistory = ({ name }: PlannedCase): boolean => name.includes('silent-manager');

test('the loss of the leader alone stalls an update behind a silent manager', async () => {
  expect(await search(update(''), {}, hasHistory)).toEqual({
    cause: 'silent manager',
    faults: expect.stringMatching(/^crash manager1 at \S+ for \S+; race silent-manager always$/),
  });
});

test.each<[string, string, FaultOptions]>([
  ['the tasks run on workers', '--constraint node.role==worker', {}],
  ['the leader is spared', '', { spare: ['leader'] }],
  ['the leader closes its connections', '', { kinds: ['reboot'] }],
])('there is no such case if %s', async (_, flags, options) => {
  expect(await search(update(flags), options, hasHistory)).toEqual({ runs: 0 });
});

const pinned = (managers: number) => [
  `lab cluster --managers ${managers} --workers 0`,
  'docker service create -q --name web --constraint node.hostname==manager1 app:1',
  "lab property 'web.running = 1 within 2m'",
];
const withKills: FaultOptions = { kinds: ['crash', 'kill'] };
const crashesAndKills = ({ name }: PlannedCase): boolean => /crash.*kill/.test(name);

test('a container is killed as the leader is lost, and the run is repeated with a history', async () => {
  expect(await search(pinned(5), withKills, crashesAndKills)).toMatchObject({ cause: 'silent manager' });
});

test.each<[number, FaultOptions]>([
  [3, withKills],
  [5, { ...withKills, concurrent: 1 }],
  [5, {}],
])('with %i managers and %j, the options do not allow both faults', async (managers, options) => {
  expect(await search(pinned(managers), options, crashesAndKills)).toEqual({ runs: 0 });
});
