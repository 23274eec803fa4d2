// Drives `Playground` as the page does, with a fake clock.

import { readFileSync } from 'node:fs';
import { assert, expect, test } from 'vitest';
import { firstPlan } from '../../../../src/apps/web/first-plan.ts';
import type {
  Answers,
  Comparison,
  Frame,
  ToPage,
  ToWorker,
  Variation,
} from '../../../../src/apps/web/protocol.ts';
import { Playground } from '../../../../src/apps/web/worker/playground.ts';
import { release } from '../../../../src/lab/base/release.ts';
import type { RequestLeg } from '../../../../src/lab/observe/view-model/view-model.ts';
import { linkText } from '../../../../src/lab/session/plan/link.ts';
import { second } from '../../../../src/simulation/model/duration.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { firstFramePath, firstFrameText } from '../first-frame.ts';
import { Visit } from './visit.ts';

type Question = Extract<ToWorker, { kind: 'ask' }>['question'];

/** A fake page that records the messages it receives. */
class Visitor {
  readonly #playground: Playground;
  #clock = 0;
  /** The milliseconds that each reading of the clock takes, to simulate a slow machine. */
  #tick = 0;
  #asked = 0;
  frame: Partial<Frame> = {};
  readonly requests: RequestLeg[] = [];
  /** The request legs of the comparison branch. */
  readonly requestsBeside: RequestLeg[] = [];
  readonly machines = new Map<number, NonNullable<Frame['machines']>[number][1]>();
  readonly screens = new Map<string, string>();
  readonly notices: unknown[] = [];
  /** Each reported progress of a what-if branch. */
  readonly progress: number[] = [];
  readonly waiting = new Map<number, (answer: unknown) => void>();
  typedAt: string | undefined;
  branches: Extract<ToPage, { kind: 'branches' }> = { kind: 'branches', branches: [], shown: 0 };

  constructor(most?: number) {
    this.#playground = new Playground(
      (message) => this.#receive(message),
      () => {
        this.#clock += this.#tick;
        return this.#clock;
      },
      undefined,
      most,
    );
  }

  #receive(message: ToPage): void {
    if (message.kind === 'frame') {
      this.frame = { ...this.frame, ...message.frame };
      this.requests.push(...(message.frame.requests ?? []));
      this.requestsBeside.push(...(message.frame.beside?.requests ?? []));
      for (const [place, machine] of message.frame.machines ?? []) this.machines.set(place, machine);
      for (const place of this.machines.keys())
        if (place >= message.frame.machineCount) this.machines.delete(place);
    } else if (message.kind === 'output') {
      const before = message.all ? '' : (this.screens.get(message.machine) ?? '');
      this.screens.set(message.machine, before + message.text);
    } else if (message.kind === 'notice') this.notices.push(message.notice);
    else if (message.kind === 'what-if-progress') this.progress.push(message.part);
    else if (message.kind === 'answer') this.waiting.get(message.id)?.(message.answer);
    else if (message.kind === 'branches') this.branches = message;
    else if (message.kind === 'typed') this.typedAt = message.machine;
  }

  async tell(message: ToWorker): Promise<void> {
    await this.#playground.take(message);
  }

  async type(text: string, machine = 'manager1'): Promise<void> {
    await this.tell({ kind: 'line', machine, text, clicked: false });
  }

  /** Advances the wall clock by a number of seconds, at 60 turns per second. */
  async wait(seconds: number): Promise<void> {
    for (let i = 0; i < seconds * 60; i++) {
      this.#clock += 1000 / 60;
      await this.#playground.turn(Number.POSITIVE_INFINITY);
    }
  }

  async ask<K extends keyof Answers>(question: Question & { about: K }) {
    const answer = this.begin(question);
    await this.#playground.turn(Number.POSITIVE_INFINITY);
    return (await answer) as Answers[K];
  }

  /** Asks, and does not wait for the answer. */
  async begin(question: Question): Promise<unknown> {
    this.#asked += 1;
    const id = this.#asked;
    const answer = new Promise((resolve) => this.waiting.set(id, resolve));
    await this.tell({ kind: 'ask', id, question });
    return answer;
  }

  async compareWith(branch: number): Promise<Comparison> {
    await this.tell({ kind: 'beside', branch });
    assert(this.frame.beside?.branch === branch);
    return this.frame.beside.comparison;
  }

  /** Runs short turns on a slow machine until a condition is true. */
  async turnUntil(isDone: () => boolean): Promise<void> {
    this.#tick = 1;
    while (!isDone()) await this.#playground.turn(14);
    this.#tick = 0;
  }

  tasks(): readonly string[] {
    return [...this.machines.values()].flatMap(({ name, tasks }) =>
      tasks.map((task) => `${task.name} ${task.state} on ${name}`),
    );
  }
}

const plan = {
  swarmlab: 'plan',
  version: 1,
  seed: 'visit',
  cluster: { managers: 3, workers: 2 },
  lines: [],
} as const;

async function visit(most?: number): Promise<Visitor> {
  const visitor = new Visitor(most);
  await visitor.tell({ kind: 'begin', world: { kind: 'plan', plan } });
  await visitor.tell({ kind: 'speed', speed: 1 });
  await visitor.wait(1);
  await visitor.type('docker service create -d --name web --replicas 4 nginx');
  await visitor.wait(10);
  return visitor;
}

test(
  'a service starts, and a crashed machine is shown with its real state and the managers’ view',
  inFullRun,
  async () => {
    const visitor = await visit();
    expect(visitor.tasks().filter((task) => task.includes('running'))).toHaveLength(4);
    expect(visitor.frame.picture?.services).toMatchObject([{ name: 'web', running: 4, wanted: 4 }]);
    expect(visitor.screens.get('manager1')).toMatch(/manager1:~\$ docker service create -d .*\n\w{25}\n/);
    await visitor.type('lab crash manager1');
    await visitor.wait(2);
    const manager1 = visitor.machines.get(0);
    expect(manager1).toMatchObject({ truth: 'off', belief: 'ready', leads: false });
    expect(visitor.frame.picture?.managers[0]).toMatchObject({ state: 'off' });
    expect(visitor.frame.picture?.leader).toBeUndefined();
    await visitor.wait(25);
    const marks = visitor.frame.marks;
    expect(marks?.terms).toHaveLength(2);
    expect(marks?.timelineEvents.map(({ what }) => what)).toEqual([
      'line',
      'created',
      'whole',
      'line',
      'power-lost',
      'tasks-lost',
      'no-leader',
      'asks',
      'leads',
    ]);
  },
);

test(
  'the past is shown as it was, and a line typed there begins a branch that can be compared',
  inFullRun,
  async () => {
    const visitor = await visit();
    const before = visitor.tasks();
    // The moment before the line.
    const at = (visitor.frame.now ?? 0) - 1;
    await visitor.type('lab crash worker1');
    await visitor.wait(40);
    const after = visitor.tasks();
    expect(after).not.toEqual(before);
    await visitor.tell({ kind: 'seek', to: at });
    expect(visitor.frame.now).toBe(at);
    expect(visitor.tasks()).toEqual(before);
    await visitor.type('lab crash worker2');
    expect(visitor.branches).toMatchObject({
      shown: 1,
      branches: [{ name: 'main' }, { parted: { from: 0, at } }],
    });
    await visitor.wait(40);
    await visitor.tell({ kind: 'branch', branch: 0 });
    expect(visitor.tasks()).toEqual(after);
    const comparison = await visitor.compareWith(1);
    expect(comparison).toMatchObject({
      parted: at,
      lines: [{ text: 'lab crash worker1' }, { text: 'lab crash worker2' }],
    });
    const moved = comparison.rows.find(({ what }) => what === 'moved');
    const lost = (machine: string): readonly string[] =>
      before.flatMap((task) => (task.endsWith(` on ${machine}`) ? [task.split(' ')[0] ?? ''] : []));
    expect(moved).toMatchObject({ a: lost('worker1'), b: lost('worker2') });
  },
);

test(
  'requests are followed through the routing mesh, in each of two branches that are compared, and counted',
  inFullRun,
  async () => {
    const visitor = new Visitor();
    await visitor.tell({ kind: 'begin', world: { kind: 'plan', plan } });
    await visitor.tell({ kind: 'speed', speed: 1 });
    await visitor.type('docker service create -d --name web --publish 80:80 nginx');
    await visitor.wait(8);
    const [task] = visitor.tasks();
    const home = task?.split(' ').at(-1) ?? '';
    const [asked = ''] = ['worker1', 'worker2'].filter((name) => name !== home);
    const parted = visitor.frame.now ?? 0;
    await visitor.type(`lab load ${asked}:80 --rate 5 --for 8s`, 'manager2');
    await visitor.wait(1);
    const id = [...visitor.machines.values()].flatMap(({ tasks }) => tasks)[0]?.id;
    const first = visitor.requests.filter(({ request }) => request === visitor.requests[0]?.request);
    expect(first.map(({ kind, from, to }) => [kind, from, to])).toEqual([
      ['request', { machine: '', port: 80 }, { machine: asked }],
      ['request', { machine: asked }, { machine: home, task: id }],
      ['answer', { machine: home, task: id }, { machine: asked }],
      ['answer', { machine: asked }, { machine: '' }],
    ]);
    await visitor.type(`lab crash ${home}`, 'manager3');
    await visitor.wait(3);
    expect(visitor.requests.filter(({ due }) => due === undefined).map(({ to }) => to.machine)).toContain(
      home,
    );
    expect(visitor.requests.some(({ kind }) => kind === 'silence')).toBe(true);
    // The same again, without the crash.
    await visitor.tell({ kind: 'seek', to: parted + 500_000 });
    await visitor.type('true', 'manager3');
    await visitor.tell({ kind: 'beside', branch: 0 });
    visitor.requests.length = 0;
    await visitor.wait(8);
    const lostAt = (legs: readonly RequestLeg[]) =>
      new Set(legs.filter(({ due }) => due === undefined).map(({ to }) => to.machine));
    expect(lostAt(visitor.requests)).toEqual(new Set());
    expect(lostAt(visitor.requestsBeside)).toEqual(new Set([home]));
    const { rows } = await visitor.compareWith(0);
    const requests = rows.find(({ what }) => what === 'requests');
    assert(requests?.what === 'requests');
    expect(requests.a[0]).toBe(0);
    expect(requests.b[0]).toBeGreaterThan(5);
  },
);

test('what-if branches are compared with the shown branch', inFullRun, async () => {
  const visitor = await visit();
  const at = visitor.frame.now ?? 0;
  const before = visitor.tasks();
  await visitor.type('lab crash worker1');
  await visitor.wait(30);
  const imagine = async (variation: Variation) => {
    const { branch } = await visitor.ask({ about: 'what-if', name: 'variation', variation });
    expect(visitor.branches).toMatchObject({ shown: 0 });
    return visitor.compareWith(branch);
  };
  const typed = { at, machine: 'manager1', line: 'lab crash worker1' };
  const undone = await imagine({ kind: 'instead', ...typed });
  expect(undone).toMatchObject({ parted: at, lines: [{ text: 'lab crash worker1' }, undefined] });
  expect(undone.rows.find(({ what }) => what === 'moved')).toMatchObject({ b: [] });
  const other = await imagine({ kind: 'instead', ...typed, text: 'lab crash worker2' });
  expect(other.lines).toMatchObject([{ text: 'lab crash worker1' }, { text: 'lab crash worker2' }]);
  const larger = await imagine({ kind: 'managers', managers: 5 });
  expect(larger.lines).toEqual([undefined, undefined]);
  expect(larger.rows).toContainEqual({ what: 'managers', same: false, a: [3, 3], b: [5, 5] });
  // From the past on, with the machine that was lost later.
  await visitor.tell({ kind: 'seek', to: at - 1 });
  expect(visitor.tasks()).toEqual(before);
  const later = await imagine({ kind: 'line', machine: 'manager2', text: 'lab crash manager1' });
  expect(later).toMatchObject({
    parted: at - 1,
    lines: [{ text: 'lab crash worker1' }, { text: 'lab crash manager1' }],
  });
});

test('a what-if branch is computed while time continues and lines are typed, and can be cancelled', async () => {
  const visitor = await visit();
  await visitor.wait(30);
  const managers: Question = { about: 'what-if', name: 'five', variation: { kind: 'managers', managers: 5 } };
  const { now = 0 } = visitor.frame;
  const answer = visitor.begin(managers);
  await visitor.turnUntil(() => (visitor.progress.at(-1) ?? 0) > 0.3);
  expect(visitor.frame.now).toBeGreaterThan(now);
  await visitor.type('echo meanwhile');
  expect(visitor.screens.get('manager1')).toContain('\nmeanwhile\n');
  await visitor.turnUntil(() => visitor.branches.branches.length > 1);
  expect(await answer).toEqual({ branch: 1 });
  expect(visitor.progress).toEqual([...visitor.progress].sort((a, b) => a - b));
  expect(visitor.progress.at(-1)).toBe(1);
  // Compared branches advance together.
  await visitor.tell({ kind: 'beside', branch: 1 });
  await visitor.turnUntil(() => visitor.frame.behind === false);
  visitor.progress.length = 0;
  const other = visitor.begin(managers);
  await visitor.turnUntil(() => visitor.progress.length > 2);
  await visitor.tell({ kind: 'cancel-what-if' });
  expect(await other).toEqual({ refused: 'it was stopped' });
  await visitor.wait(1);
  expect(visitor.branches.branches).toHaveLength(2);
});

test('a click in the past types at a machine where no command ran then', async () => {
  const visitor = await visit();
  const at = visitor.frame.now ?? 0;
  await visitor.type('sleep 5');
  await visitor.wait(8);
  await visitor.tell({ kind: 'seek', to: at + second });
  const others = ['manager2', 'manager3'];
  await visitor.tell({ kind: 'line', machine: 'manager1', text: 'lab crash worker1', clicked: true, others });
  expect(visitor.typedAt).toBe('manager2');
  expect(visitor.machines.get(3)).toMatchObject({ name: 'worker1', truth: 'off' });
});

test('a plan gives the same run, down to the digest, whatever was viewed', async () => {
  const visitor = await visit();
  await visitor.tell({ kind: 'seek', to: 5 * second });
  await visitor.wait(1);
  await visitor.tell({ kind: 'step', by: 'event-back' });
  await visitor.tell({ kind: 'branch', branch: 0 });
  const { text, digest } = await visitor.ask({ about: 'file', as: 'link' });
  const other = new Visitor();
  await other.tell({ kind: 'begin', world: { kind: 'link', text: `#${text}` } });
  expect(other.notices).toEqual([]);
  expect((await other.ask({ about: 'file', as: 'plan' })).digest).toBe(digest);
  const wrong = await linkText({ plan: { ...plan, until: '5s' }, digest: '0'.repeat(16), release });
  await other.tell({ kind: 'begin', world: { kind: 'link', text: wrong } });
  expect(other.notices).toEqual([{ what: 'differs', release }]);
  await other.tell({ kind: 'begin', world: { kind: 'link', text: text.slice(0, -40) } });
  await other.tell({ kind: 'begin', world: { kind: 'link', text: text.replace(/^1/, '2') } });
  expect(other.notices.slice(1)).toMatchObject([{ what: 'damaged' }, { what: 'newer', release }]);
});

test.each([
  'lab cluster --managers 1 --workers 2; docker service create -d --name late nginx',
  'lab fork a; lab crash worker1; lab load-world a; docker service create -d --name late nginx',
])('the rest of a line that starts another world is replayed: %s', async (line) => {
  const visitor = await visit();
  await visitor.type(line);
  await visitor.tell({ kind: 'discard', discards: true });
  await visitor.wait(10);
  expect(visitor.tasks()).toContainEqual(expect.stringMatching(/^late.1 running/));
  const { text, digest } = await visitor.ask({ about: 'file', as: 'page' });
  const other = new Visitor();
  await other.tell({ kind: 'begin', world: { kind: 'file', name: 'page', text } });
  expect(other.tasks()).toEqual(visitor.tasks());
  expect((await other.ask({ about: 'file', as: 'page' })).digest).toBe(digest);
});

test('a world that is too large for a tab is paused, and can still be rewound and saved', async () => {
  const visitor = await visit(12);
  expect(visitor.notices).toEqual([]);
  await visitor.type('docker service scale -d web=9');
  await visitor.wait(5);
  expect(visitor.notices).toEqual([{ what: 'full' }]);
  const { now = 0 } = visitor.frame;
  await visitor.wait(5);
  expect(visitor.frame).toMatchObject({ now, speed: 0 });
  await visitor.tell({ kind: 'seek', to: now - 2 * second });
  expect(visitor.frame.now).toBe(now - 2 * second);
  await visitor.tell({ kind: 'seek', to: now });
  expect((await visitor.ask({ about: 'file', as: 'script' })).text).toContain('docker service scale');
});

test('a file that cannot be read changes nothing', async () => {
  const visitor = await visit();
  const before = visitor.tasks();
  await visitor.tell({
    kind: 'begin',
    world: { kind: 'file', name: 'a.json', text: '{"swarmlab":"session"' },
  });
  await visitor.tell({
    kind: 'begin',
    world: { kind: 'file', name: 'b.json', text: '{"swarmlab":"session"}' },
  });
  expect(visitor.notices).toMatchObject([{ what: 'damaged' }, { what: 'damaged' }]);
  await visitor.wait(1);
  expect(visitor.tasks()).toEqual(before);
});

test('a reload brings back all branches', async () => {
  const visitor = await visit();
  await visitor.tell({ kind: 'seek', to: 4 * second });
  await visitor.type('lab crash worker2');
  await visitor.wait(3);
  const { text, digest } = await visitor.ask({ about: 'file', as: 'page' });
  const other = new Visitor();
  await other.tell({ kind: 'begin', world: { kind: 'file', name: 'page', text } });
  const named = ({ branches: [first, second], shown }: Visitor['branches']) => [
    first?.name,
    second?.name,
    shown,
  ];
  expect(named(other.branches)).toEqual(['main', 'lab crash worker2', 1]);
  expect(named(other.branches)).toEqual(named(visitor.branches));
  expect((await other.ask({ about: 'file', as: 'page' })).digest).toBe(digest);
});

async function outputOf(visitor: Visitor, line: string, machine = 'manager1'): Promise<string> {
  const before = visitor.screens.get(machine) ?? '';
  await visitor.type(line, machine);
  return (visitor.screens.get(machine) ?? '').slice(before.length);
}

test('while time is paused, read-only commands answer at once and leave the plan and the digest unchanged', async () => {
  const visitor = await visit();
  await visitor.type('NAME=web; echo hello > note');
  await visitor.tell({ kind: 'speed', speed: 0 });
  const before = await visitor.ask({ about: 'file', as: 'plan' });
  for (const [line, expected] of [
    ['docker service ls', /web +replicated +4\/4/],
    ['docker service ps $NAME | grep -c Running', /\n4\n$/],
    ['docker --context worker1 info --format "{{.Name}}"', /\nworker1\n$/],
    ['docker inspect --format "{{.State.Status}}" $(docker ps -q)', /\nrunning\n$/],
    ['docker service logs nothing', /no such task or service/],
    ['lab status', /worker2/],
    ['cat note', /\nhello\n$/],
    ['head -c 8 /dev/urandom | wc -c', /\n8\n$/],
    ['help', /docker node ls/],
    ['dokcer ps', /command not found/],
  ] as const) {
    expect(await outputOf(visitor, line)).toMatch(expected);
  }
  expect(await visitor.ask({ about: 'file', as: 'plan' })).toEqual(before);
});

test.each([
  'docker service scale -d web=2',
  'docker service rm $(docker service ls -q)',
  'docker context use worker1',
  'docker service logs -f web',
  'lab crash worker1',
  'docker service ls > list',
  'docker service ls &',
  'echo $(touch file)',
  'X=1',
  'cd /tmp',
  'cat',
  'cat > file <<EOF',
])('a line that is not read-only is recorded while time is paused: %s', async (line) => {
  const visitor = await visit();
  await visitor.tell({ kind: 'speed', speed: 0 });
  await visitor.type(line);
  const { text } = await visitor.ask({ about: 'file', as: 'plan' });
  expect(JSON.parse(text).lines.at(-1).type).toBe(line);
});

test('in the past, a read-only command answers for that moment, and a branch is named after its first change', async () => {
  const visitor = await visit();
  await visitor.type('lab crash worker1');
  await visitor.wait(25);
  await visitor.tell({ kind: 'speed', speed: 0 });
  expect(await outputOf(visitor, 'docker node ls')).toMatch(/worker1 +Down/);
  await visitor.tell({ kind: 'seek', to: 9 * second });
  expect(visitor.screens.get('manager1')).not.toMatch(/crash|Down/);
  expect(await outputOf(visitor, 'docker node ls')).toMatch(/worker1 +Ready/);
  expect(visitor.branches.branches).toHaveLength(1);
  await visitor.tell({ kind: 'seek', to: 8 * second });
  expect(visitor.screens.get('manager1')).toMatch(/service create .*\n\w{25}\n$/);
  await visitor.type('cd /tmp');
  await visitor.type('lab crash worker2');
  await visitor.type('lab restart worker2');
  expect(visitor.branches.branches.map(({ name }) => name)).toEqual(['main', 'lab crash worker2']);
});

test('files and a script that starts a new world are replayed from a link', async () => {
  const visitor = await visit();
  const script = 'lab cluster --managers 1 --workers 1\ndocker service create -d --name late nginx\n';
  await visitor.type(`cat > new.sh <<'END'\n${script}END`);
  await visitor.type('bash new.sh');
  await visitor.tell({ kind: 'discard', discards: true });
  await visitor.wait(8);
  expect(visitor.tasks()).toEqual([expect.stringMatching(/^late.1 running/)]);
  const other = new Visitor();
  const { text } = await visitor.ask({ about: 'file', as: 'link' });
  await other.tell({ kind: 'begin', world: { kind: 'link', text } });
  expect(other.notices).toEqual([]);
  expect(await outputOf(other, 'cat new.sh')).toContain(script);
});

test('the stored first frame is current, and has the tasks of the first world', async () => {
  const stored: Frame = JSON.parse(readFileSync(firstFramePath, 'utf8'));
  expect(stored, 'run `npm run regenerate -- docs`').toEqual(JSON.parse(await firstFrameText()));
  const tasksIn = ({ machines = [] }: Partial<Frame>) =>
    machines.flatMap(([, { name, tasks }]) => tasks.map((task) => `${task.name} ${task.state} on ${name}`));
  const page = await Visit.of({ kind: 'plan', plan: firstPlan });
  expect(tasksIn(stored)).toEqual(tasksIn(page.frame));
  expect(tasksIn(page.frame)).toContainEqual(expect.stringMatching(/^hello.\d running on worker2$/));
});

// In a few seeds a healthy worker also misses its heartbeat deadline. A first visit should show the usual outcome.
test.each([
  ['worker2', 12],
  ['manager1', 14],
  ['manager1', 23],
])('in the first world, a crash of %s after %i s marks only that machine down', async (machine, seconds) => {
  const lines = [...firstPlan.lines, { at: `${seconds}s`, on: 'manager2', type: `lab crash ${machine}` }];
  const visitor = new Visitor();
  await visitor.tell({
    kind: 'begin',
    world: { kind: 'plan', plan: { ...firstPlan, lines, until: '100s' } },
  });
  const down = visitor.frame.marks?.timelineEvents.flatMap((each) =>
    each.what === 'believed' && each.belief === 'down' ? [each.machine] : [],
  );
  expect(down).toEqual([machine]);
});
