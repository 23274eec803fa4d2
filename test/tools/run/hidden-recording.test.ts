import { beforeEach, expect, test } from 'vitest';
import type { Plan } from '../../../src/lab/session/plan/plan.ts';
import { planListText, readPlanList } from '../../../src/lab/session/plan/plan-list.ts';
import { isPlan, planText } from '../../../src/lab/session/plan/read.ts';
import { forgetValues } from '../../../src/tools/io/hiding/masks.ts';
import { hiddenRecording } from '../../../src/tools/run/hidden-recording.ts';
import { replay } from '../../../src/tools/run/plan.ts';

const password = 'Tr0ub4dor3x';
const secret = `echo ${password} | docker secret create key -`;

function planOf(...lines: string[]): Plan {
  const timed = lines.map((type, i) => ({ at: `${5 * (i + 1)}s`, type }));
  return { swarmlab: 'plan', version: 1, seed: '1', cluster: { managers: 1 }, lines: timed, until: '30s' };
}

async function savedAfter(line: string) {
  const { session } = (await replay(planOf(line), undefined)).run;
  forgetValues();
  return session;
}

beforeEach(forgetValues);

test.each([
  ['a secret', [secret]],
  ['a file that nothing reads', [`echo DB_PASSWORD=${password} > .env`]],
  ['a line that never runs', ['sleep 100', `docker run -e DB_PASSWORD=${password} nginx`]],
  ['a line after a failed check', ['lab expect nothing.running == 1', secret]],
  [
    'a line after a violation',
    [
      'docker service create -d --name web nginx',
      "lab property 'web.running >= 1'",
      'docker service scale -d web=0',
      'true',
      secret,
    ],
  ],
])('a plan loses the password in %s', async (_, lines) => {
  const { text, difference } = await hiddenRecording(planText(planOf(...lines)));
  expect(text).not.toContain(password);
  expect(difference).toBeUndefined();
});

test('each plan of a list loses its passwords', async () => {
  const { text } = await hiddenRecording(planListText([planOf('true'), planOf(secret)]));
  expect(readPlanList(text)).toHaveLength(2);
  expect(text).not.toContain(password);
});

test('a run that depends on its password still loses it, and has a difference', async () => {
  const plan = planOf(
    `DB_PASSWORD=${password}; [[ $DB_PASSWORD == T* ]] && docker network create -d overlay back`,
  );
  const { text, difference } = await hiddenRecording(planText(plan));
  expect(text).not.toContain(password);
  expect(difference).toContain('the network back');
});

test('a session without passwords stays whole', async () => {
  const text = (await savedAfter('docker service create -d nginx')).save();
  expect(await hiddenRecording(text)).toEqual({ text, difference: undefined });
});

test.each([secret, `echo ${password} | docker login -u me --password-stdin`])(
  'a session becomes a plan after %s',
  async (line) => {
    const { text, difference } = await hiddenRecording((await savedAfter(line)).save());
    expect([isPlan(text), difference]).toEqual([true, undefined]);
    expect(text).not.toContain(password);
  },
);

test('a session with passwords and without its commands is refused', async () => {
  const session = await savedAfter(secret);
  session.concealPast();
  await expect(hiddenRecording(session.save())).rejects.toThrow('cannot be hidden');
});
