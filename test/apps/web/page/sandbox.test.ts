// The page's menus and editor, connected to a worker without a browser.

import { expect, test, vi } from 'vitest';
import { barePlan, firstPlan } from '../../../../src/apps/web/first-plan.ts';
import { serviceActions } from '../../../../src/apps/web/page/panels/actions.ts';
import { suggestions } from '../../../../src/apps/web/page/panels/suggestions.ts';
import { deleteFile, draft, edit, saveDraft } from '../../../../src/apps/web/page/state/editor.ts';
import { followFirstLoad } from '../../../../src/apps/web/page/state/first-world.ts';
import { question } from '../../../../src/apps/web/page/state/replace.ts';
import { takePrompt } from '../../../../src/apps/web/page/state/terminals.ts';
import { connect } from '../../../../src/apps/web/page/state/worker-link.ts';
import { files, swarm, takeFrame } from '../../../../src/apps/web/page/state/world.ts';
import type { ToWorker } from '../../../../src/apps/web/protocol.ts';
import type { Plan } from '../../../../src/lab/session/plan/plan.ts';
import { Visit } from '../worker/visit.ts';

// The modules of the page read these while they are imported.
vi.hoisted(() => {
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
  vi.stubGlobal('navigator', { language: 'en' });
});
vi.unstubAllGlobals();

/** `pass` delivers the page's messages, and lets wall-clock seconds pass. */
async function openPage(plan: Plan) {
  const visit = new Visit();
  const sent: ToWorker[] = [];
  connect({ postMessage: (message) => sent.push(message) });
  visit.onMessage = (message) => {
    if (message.kind === 'frame') takeFrame(message.frame);
    else if (message.kind === 'files') files.value = message.files;
    else if (message.kind === 'prompt') takePrompt(message);
  };
  await visit.tell({ kind: 'begin', world: { kind: 'plan', plan }, speed: 60 });
  const pass = async (seconds: number): Promise<void> => {
    for (const message of sent.splice(0)) await visit.tell(message);
    await visit.wait(seconds);
  };
  return { visit, pass };
}

test('the menu of a service always offers an update, and a rollback only of an update', async () => {
  const create = { at: '0s', type: 'docker service create -d --name hello nginx:1.28' };
  const { visit, pass } = await openPage({ ...firstPlan, cluster: { managers: 1 }, lines: [create] });
  const offersAfter = async (line: string) => {
    await visit.type(line);
    await pass(0.5);
    const { id = '', update } = swarm.value?.services[0] ?? {};
    const lines = serviceActions(id).flatMap((entry) => ('line' in entry ? entry.line : []));
    return [update, ...lines.flatMap((each) => /^docker service (update|rollback)/.exec(each)?.[1] ?? [])];
  };
  const update = 'docker service update -d --update-failure-action rollback hello --image';
  expect(await offersAfter(`${update} nginx:1.29`)).toEqual(['completed', 'update', 'rollback']);
  expect(await offersAfter(`lab image bad --exit 1 --after 2s; ${update} bad`)).toEqual([
    'rollback_completed',
    'update',
  ]);
});

test.each([
  ['nginx', true],
  ['--mount src=pg,dst=/var/lib/postgresql/data -e POSTGRES_PASSWORD=x postgres:17', false],
])('more replicas are suggested only for a service without data: %s', async (flags, isSuggested) => {
  const create = { at: '0s', type: `docker service create -d --name app ${flags}` };
  const { pass } = await openPage({ ...firstPlan, cluster: { managers: 1 }, lines: [create] });
  await pass(0.5);
  expect(JSON.stringify(suggestions.value).includes('service scale app')).toBe(isSuggested);
});

test('the editor renames a file, and deletes it only after a question', async () => {
  const { visit, pass } = await openPage(barePlan(1, 0, 0));
  const saveAs = async (name: string): Promise<void> => {
    draft.value &&= { ...draft.value, name, text: 'text\n' };
    await saveDraft();
    await pass(0.1);
  };
  edit('a.txt');
  await saveAs('a.txt');
  await saveAs('-b c.txt');
  expect(files.value).toEqual([{ name: '-b c.txt', text: 'text\n' }]);
  for (const agrees of [false, true]) {
    const deleting = deleteFile('-b c.txt');
    await Promise.resolve();
    question.value?.answer(agrees);
    await deleting;
    await pass(0.1);
    expect(visit.files).toEqual(agrees ? [] : ['-b c.txt']);
  }
  expect(await visit.save('script')).toMatch(/^rm '\/lab\/-b c.txt'$/m);
});

test('the machines of a swarm that is built by hand are dealt to the zones', async () => {
  const { visit } = await openPage(barePlan(3, 4, 3));
  await visit.type('lab crash zone=a');
  const crashed = visit.machines.filter(({ truth }) => truth === 'off').map(({ name }) => name);
  expect(crashed).toEqual(['manager1', 'worker1', 'worker4']);
});

test('the first swarm is saved as bash commands, also after a command in a pause', async () => {
  const { visit, pass } = await openPage(firstPlan);
  followFirstLoad();
  await visit.tell({ kind: 'speed', speed: 0 });
  await visit.type('docker service scale -d hello=2');
  await pass(0.1);
  await visit.tell({ kind: 'speed', speed: 60 });
  await pass(0.1);
  await pass(0.1);
  const script = await visit.save('script');
  expect(script).toMatch(/^docker service scale -d hello=2/m);
  expect(script).toContain('kill -INT');
});
