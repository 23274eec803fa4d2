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
  ['an SQL statement', [`docker service create -d postgres:17 psql -c "SELECT login('app', '${password}')"`]],
  ['an entrypoint', [`docker run -d --entrypoint ${password} nginx`]],
  ['a health check', [`docker service create -d --health-cmd 'check ${password} || exit 1' nginx`]],
  ['a command that reaches no container', [`docker exec nothing login ${password}`]],
  [
    'a stack file that is not deployed',
    [`echo 'services:\n  web:\n    command:\n    - ${password}' > a.yml`],
  ],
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

test('a command keeps the IDs and image names of its swarm, and loses a key of the same form', async () => {
  const [start, key] = ['docker run -d --name web app:3fa9c1d7e2b4', '9f86d081'.repeat(8)];
  const id = (await savedAfter(start)).swarm.memoryOf('manager1')?.daemon.containers.keys().next().value;
  const line = `docker exec web echo ${id} ${id?.slice(0, 12)} app:3fa9c1d7e2b4`;
  const { text } = await hiddenRecording(planText(planOf(start, `${line} ${key}`)));
  expect(text).toContain(`${line} redacted`);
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

test('a session of the playground loses a file with a password that none of its commands shows', async () => {
  const session = await savedAfter('true');
  const files = [{ path: '/lab/.env', text: `DB_PASSWORD=${password}\n`, mode: 0o644 }];
  const playground = { workspace: { files, logins: [] }, isPaused: true, hasAllLines: false };
  const { text } = await hiddenRecording(session.saveAt(session.swarm, { playground }));
  expect(text).not.toContain(password);
});
