// The worker keeps a user's work: when a world is replaced, and in sessions, plans and links.

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { emptyPlan, firstPlan } from '../../../../src/apps/web/first-plan.ts';
import type { WorldSource } from '../../../../src/apps/web/protocol.ts';
import { readLink } from '../../../../src/lab/session/plan/link.ts';
import type { Plan } from '../../../../src/lab/session/plan/plan.ts';
import { type SessionContent, sessionText } from '../../../../src/lab/session/saved-session.ts';
import { Session } from '../../../../src/lab/session/session.ts';
import { second } from '../../../../src/simulation/model/duration.ts';
import { releasedSession } from '../../../stored/sessions.ts';
import { type } from '../../../support/typist.ts';
import { Visit } from './visit.ts';

const small: Plan = { ...emptyPlan, cluster: { managers: 1, workers: 1 } };
const file = (text: string): WorldSource => ({ kind: 'file', name: 'swarm', text });
const commandsOf = ({ frame }: Visit) =>
  frame.marks?.timelineEvents.flatMap((event) => (event.what === 'line' ? [event.line] : []));

async function visitWith(...lines: readonly string[]): Promise<Visit> {
  const visit = await Visit.of({ kind: 'plan', plan: small });
  for (const line of lines) {
    await visit.type(line);
    await visit.wait(0.2);
  }
  return visit;
}

describe('a new world', () => {
  const outcomeIn = async (visit: Visit, world: WorldSource = { kind: 'plan', plan: small }) => {
    await visit.tell({ kind: 'begin', world, keepsWork: true });
    return visit.outcome;
  };

  test('replaces one that the user has only watched, also after a reload', async () => {
    const visit = await Visit.of({ kind: 'plan', plan: firstPlan });
    await visit.wait(0.1);
    expect(await outcomeIn(await Visit.of(file(await visit.save('page'))))).toBe('opened');
    expect(await outcomeIn(visit)).toBe('opened');
  });

  test.each(['touch notes', 'lab cluster --managers 1'])('does not replace one after `%s`', async (line) => {
    const visit = await visitWith(line);
    const stored = await visit.save('page');
    expect(await outcomeIn(visit, { kind: 'link', text: '1~2.0.0~cut' })).toBe('failed');
    expect(await outcomeIn(visit)).toBe('has work');
    expect(await visit.save('page')).toBe(stored);
    expect(await outcomeIn(await Visit.of(file(stored)))).toBe('has work');
  });
});

describe('a typed command that starts another world', () => {
  const crash = 'lab crash worker1';

  test.each([
    [[], 'lab cluster --managers 2'],
    [[], 'lab seed 2'],
    [['lab fork a'], 'lab load-world a'],
    [['echo lab cluster --managers 2 > new.sh'], 'bash new.sh'],
    [[], '(sleep 3; lab seed 2) &'],
  ])('asks first, and changes nothing if the user declines: %j %s', async (setup, line) => {
    const visit = await visitWith(...setup, crash);
    await visit.type(line);
    await visit.wait(0.2);
    expect([visit.questionCount, visit.machines[1]?.truth]).toEqual([1, 'off']);
    await visit.type('touch pasted');
    await visit.tell({ kind: 'discard', discards: false });
    await visit.wait(0.2);
    expect(commandsOf(visit)).toEqual([...setup, crash]);
    expect([visit.questionCount, visit.machines[1]?.truth]).toEqual([1, 'off']);
  });

  test('starts that world at its own time if the user agrees, and the lines that follow run there', async () => {
    const visit = await visitWith(crash);
    await visit.type('lab cluster --managers 2 --workers 0');
    await visit.type('touch pasted');
    await visit.tell({ kind: 'discard', discards: true });
    expect([visit.questionCount, visit.frame.machineCount, visit.files]).toEqual([1, 2, ['pasted']]);
    expect(visit.frame.now).toBeLessThan(10 * second);
  });

  test('keeps what other terminals have done meanwhile, and the start of the world, if the user declines', async () => {
    const visit = await visitWith(
      'lab cluster --managers 2 --workers 1; touch first',
      'sleep 20; lab seed 2',
    );
    await visit.tell({ kind: 'line', machine: 'manager2', text: crash, clicked: false });
    await visit.wait(0.2);
    await visit.tell({ kind: 'discard', discards: false });
    expect([visit.questionCount, commandsOf(visit)]).toEqual([1, [crash]]);
    expect(visit.machines.map(({ truth }) => truth)).toEqual(['on', 'on', 'off']);
  });

  test('does not ask if nothing is lost: in a world with only files, or on a new branch', async () => {
    const visit = await Visit.of({ kind: 'plan', plan: firstPlan });
    const write = 'cat > new.sh <<END\nlab cluster --managers 1\nEND';
    for (const line of [write, 'bash new.sh', 'lab seed']) {
      await visit.type(line);
      await visit.wait(0.1);
    }
    await visit.tell({ kind: 'seek', to: (visit.frame.now ?? 0) - second });
    await visit.type('lab seed 2');
    await visit.wait(0.1);
    expect([visit.questionCount, visit.branches]).toEqual([0, ['main', 'lab seed 2']]);
  });
});

describe.each(['a pause', 'the past'])('a line that is typed in %s', (moment) => {
  async function typeThen(visit: Visit, line: string): Promise<string> {
    await visit.tell({ kind: 'speed', speed: 0 });
    if (moment === 'the past') await visit.tell({ kind: 'seek', to: (visit.frame.now ?? 0) - second });
    visit.output = '';
    await visit.type(line);
    return visit.output;
  }

  test('reads the measurements, the waiting commands and the contexts of its session', async () => {
    const visit = await visitWith(
      'docker context create prod --docker host=ssh://worker1; docker service create -d --name web nginx',
      "lab measure 'web.running >= 1'",
      'docker service scale -d web=0',
      'docker service create --name stuck --constraint node.hostname==none nginx > /dev/null &',
    );
    const { lines } = JSON.parse(await visit.save('plan'));
    expect(await typeThen(visit, 'lab outages')).toMatch(/ no +web.running >= 1\n/);
    expect(await typeThen(visit, 'lab explain stuck')).toContain('waits for stuck to converge');
    expect(await typeThen(visit, 'docker context ls')).toMatch(/^prod /m);
    expect([visit.branches, JSON.parse(await visit.save('plan')).lines]).toEqual([['main'], lines]);
  });

  test.each(['docker context create logs --docker host=ssh://worker1', 'docker context use info'])(
    'is in the plan if it changes the settings of the client: %s',
    async (line) => {
      const visit = await visitWith('docker context create info --docker host=ssh://worker1');
      await typeThen(visit, line);
      expect(JSON.parse(await visit.save('plan')).lines.at(-1).type).toBe(line);
    },
  );
});

test('the replay of a cell replaces an earlier one only if the user has not continued it', async () => {
  const visit = await visitWith();
  const plan = { ...small, until: '30s' };
  const replay = {
    plan,
    from: 20 * second,
    properties: [],
    omitted: [],
    service: '',
    route: [],
    about: 'tasks',
  } as const;
  const show = (name: string) => visit.tell({ kind: 'show-trial', name, replay, skipsWaits: true });
  await show('first');
  await show('second');
  await visit.type('touch notes');
  await show('third');
  await visit.tell({ kind: 'seek', to: 10 * second });
  await visit.type('lab crash worker1');
  await show('fourth');
  expect(visit.branches).toEqual(['main', 'second', 'third', 'lab crash worker1', 'fourth']);
});

test('the next lesson keeps what the user has typed after closing the last one', async () => {
  const visit = await visitWith();
  const text = readFileSync('docs/lessons/01-first-service/en.md', 'utf8');
  const open = () =>
    visit.tell({
      kind: 'open-lesson',
      file: { name: 'a.md', text },
      position: { step: 0 },
      skipsWaits: true,
    });
  await open();
  await visit.tell({ kind: 'close-lesson' });
  await open();
  expect(visit.branches).toEqual(['main', 'lesson']);
  await visit.tell({ kind: 'close-lesson' });
  await visit.type('touch notes');
  await open();
  expect(visit.branches).toEqual(['main', 'touch notes', 'lesson']);
});

describe('a saved session', () => {
  const stored = releasedSession(21, 'playground');

  async function expectWorkspace(visit: Visit): Promise<void> {
    expect(visit.frame.speed).toBe(0);
    expect(visit.files).toEqual(['shop.yml']);
    expect(commandsOf(visit)).toHaveLength(3);
    await visit.tell({ kind: 'speed', speed: 60 });
    await visit.type('bin/greet; docker login registry.example.com; docker service ls');
    await visit.wait(0.2);
    expect(visit.output).toMatch(/^hello\nAuthenticating with existing credentials... \[Username: ann\]/m);
    expect(visit.output).toMatch(/shop_web +replicated +1\/1/);
    const shared = await Visit.of({ kind: 'link', text: await visit.save('link') });
    expect(shared.files).toEqual(['shop.yml']);
    expect(commandsOf(shared)).toHaveLength(4);
  }

  test('of format 21 has its files, logins, pause and story, and can be shared', async () => {
    await expectWorkspace(await Visit.of(file(stored)));
  });

  test('has them also if its commands replay differently, as in a later release', async () => {
    const { content }: { content: SessionContent } = JSON.parse(stored);
    const beginning = { ...content.beginning, seed: 'another' };
    const visit = await Visit.of(file(sessionText({ ...content, beginning })));
    expect(visit.output).toBe('');
    await expectWorkspace(await Visit.of(file(await visit.save('session'))));
  });

  test('that is loaded without a replay has the lines in its plan that wait in a pause', async () => {
    const { content }: { content: SessionContent } = JSON.parse(stored);
    const visit = await Visit.of(
      file(sessionText({ ...content, beginning: { ...content.beginning, seed: 'b' } })),
    );
    const lines = ['docker network create a', 'docker context create prod --docker host=ssh://manager1'];
    for (const line of lines) await visit.type(line);
    const plan: Plan = JSON.parse(await visit.save('plan'));
    expect(plan.lines.slice(3).map(({ type }) => type)).toEqual(lines);
  });

  test('has its past and its shells, and the files of an earlier world', async () => {
    const visit = await visitWith('echo a > notes', 'lab cluster --managers 2');
    await visit.tell({ kind: 'discard', discards: true });
    for (const line of ['name=web', 'lab crash manager2']) {
      await visit.type(line);
      await visit.wait(0.2);
    }
    const opened = await Visit.of(file(await visit.save('session')));
    // The first event writes the file again.
    expect(opened.frame.marks?.timelineEvents.slice(1)).toEqual(visit.frame.marks?.timelineEvents);
    await opened.type('echo "$name $(cat notes)"');
    expect(opened.output).toMatch(/^web a$/m);
    await opened.tell({ kind: 'seek', to: 5 * second });
    expect(opened.frame.now).toBe(5 * second);
  });

  test('is not shared if some of its commands are not known', async () => {
    const session = new Session({ seed: '1', cluster: { managers: 1 }, fresh: false });
    type(session, 'docker network create -d overlay back');
    const visit = await Visit.of(file(session.saveAt(session.swarm, { lines: [] })));
    await expect(visit.save('link')).rejects.toThrow('are not known');
    const again = await Visit.of(file(await visit.save('session')));
    await expect(again.save('link')).rejects.toThrow('are not known');
  });
});

describe.each(['link', 'plan', 'session'] as const)('a %s', (as) => {
  const reopened = async (visit: Visit) => {
    const text = await visit.save(as);
    return await Visit.of(as === 'link' ? { kind: 'link', text } : file(text));
  };

  test('has the branch and the moment that are shown', async () => {
    const visit = await visitWith('touch first', 'touch second', 'touch third');
    await visit.tell({ kind: 'seek', to: 18 * second });
    await visit.type('touch other');
    await visit.wait(0.2);
    await visit.type('touch later');
    await visit.wait(0.2);
    await visit.tell({ kind: 'seek', to: 20 * second });
    const opened = await reopened(visit);
    expect([opened.frame.now, opened.files, opened.notices]).toEqual([
      20 * second,
      ['first', 'second', 'other'],
      [],
    ]);
  });

  test('of a scenario opens at the moment that is shown', async () => {
    const chapters = [10, 20].map((from) => ({
      text: 'Wait',
      from: from * second,
      to: (from + 10) * second,
      entries: [],
      actions: [],
      changes: [],
      checks: [],
    }));
    const plan = { ...small, until: '30s', narration: { title: 'Waiting', chapters } };
    const visit = await Visit.of({ kind: 'plan', plan });
    await visit.tell({ kind: 'seek', to: 25 * second });
    const { now, end, speed } = (await reopened(visit)).frame;
    expect([now, end, speed]).toEqual([25 * second, (as === 'session' ? 25 : 30) * second, 0]);
  });
});

test.each([
  ['at its prompt', ['docker login -u ann', 'swordfish']],
  ['ahead of its prompt', ['docker login -u ann\nswordfish']],
])('a password that is typed %s is in nothing that is saved', async (_, lines) => {
  const visit = await visitWith(...lines);
  expect(visit.output).toContain('Login Succeeded');
  const { plan } = await readLink(await visit.save('link'));
  const saved = [JSON.stringify(plan), await visit.save('session'), await visit.save('page')];
  expect(saved.map((text) => text.includes('swordfish'))).toEqual([false, false, false]);
});
