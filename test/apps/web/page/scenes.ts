// Moments of swarms as a worker sends them: what the pictures of the design show. The page is developed and looked at with them.

import type {
  Branch,
  Frame,
  LinkViewModel,
  Marks,
  PageExplanation,
} from '../../../../src/apps/web/protocol.ts';
import { chinese } from '../../../../src/lab/explain/catalogue/chinese.ts';
import { english } from '../../../../src/lab/explain/catalogue/english.ts';
import { msg } from '../../../../src/lab/explain/catalogue/message.ts';
import { type Draft, localize } from '../../../../src/lab/explain/draft.ts';
import { duration, quantity, quote } from '../../../../src/lab/explain/phrases.ts';
import type {
  Flight,
  LogCopy,
  MachineViewModel,
  ManagerViewModel,
  RequestLeg,
  ServiceViewModel,
  Stop,
  TaskViewModel,
  ViewModel,
} from '../../../../src/lab/observe/view-model/view-model.ts';

const s = 1_000_000;
const overLimit = msg('failuresAndLimit', 1, quantity(3, 'task'), true, '--update-max-failure-ratio 0');

export interface Scene {
  readonly frame: Frame;
  readonly terminal: string;
  readonly branches?: readonly Branch[];
  readonly why?: PageExplanation;
}

const services: Record<string, ServiceViewModel> = {
  web: {
    id: 'web-id',
    name: 'web',
    mode: 'replicated',
    running: 5,
    wanted: 5,
    image: 'nginx:1.28',
    ports: [80],
  },
  api: {
    id: 'api-id',
    name: 'api',
    mode: 'replicated',
    running: 3,
    wanted: 3,
    image: 'shop/api:4.1',
    ports: [],
  },
};

function task(name: string, more: Partial<TaskViewModel> = {}): TaskViewModel {
  const service = services[name.split('.')[0] ?? ''];
  return {
    id: `${name}-${more.state ?? 'running'}-${more.wanted ?? 'run'}`,
    name,
    service: service?.id ?? '',
    wanted: 'run',
    state: 'running',
    since: 6 * s,
    image: service?.image ?? '',
    ...more,
  };
}

function machine(
  name: string,
  tasks: readonly TaskViewModel[],
  more: Partial<MachineViewModel> = {},
): MachineViewModel {
  return {
    name,
    swarm: 0,
    role: name.startsWith('manager') ? 'manager' : 'worker',
    leads: false,
    truth: 'on',
    belief: 'ready',
    availability: 'active',
    tasks,
    ...more,
  };
}

const six = () => [
  machine('manager1', [task('web.1')], { leads: true }),
  machine('manager2', [task('api.3')]),
  machine('manager3', [task('web.4'), task('api.1')]),
  machine('worker1', [task('web.3')]),
  machine('worker2', [task('web.5'), task('api.2')]),
  machine('worker3', [task('web.2')]),
];

const agreed = (n: number): LogCopy[] => Array.from({ length: n }, () => ({ state: 'committed', term: 2 }));

function follower(
  name: string,
  left: number,
  of: number,
  entries: number,
  more: Partial<ManagerViewModel> = {},
): ManagerViewModel {
  return {
    name,
    state: 'follows',
    term: 2,
    clock: { left: left * s, of: of * s },
    copies: agreed(entries),
    ...more,
  };
}

function entries(from: number, texts: readonly string[]) {
  return texts.map((text, i) => {
    const [change = '', subject] = text.replace('task ', '').split(': ').reverse();
    return { index: from + i, text, change, ...(subject !== undefined && { subject }) };
  });
}

function flight(
  id: number,
  from: string,
  to: string,
  kind: Flight['kind'],
  sent: number,
  due?: number,
): Flight {
  return { id, event: id, from, to, kind, sent, due };
}

const twoLines: Marks['timelineEvents'] = [
  {
    at: 3.2 * s,
    what: 'line',
    machine: 'manager1',
    line: 'docker service create --name web --replicas 5 --publish 80:80 nginx:1.28',
    clicked: false,
  },
  { at: 3.2 * s, what: 'created', service: 'web', wanted: 5 },
  { at: 6.5 * s, what: 'whole', service: 'web', running: 5, wanted: 5 },
  {
    at: 9.2 * s,
    what: 'line',
    machine: 'manager1',
    line: 'docker service create --name api --replicas 3 shop/api:4.1',
    clicked: false,
  },
  { at: 9.2 * s, what: 'created', service: 'api', wanted: 3 },
  { at: 12 * s, what: 'whole', service: 'api', running: 3, wanted: 3 },
];

const busy = [
  { from: 3.2 * s, to: 6.5 * s },
  { from: 9.2 * s, to: 12 * s },
];

const logWords = [
  'task api.1: starting',
  'task api.2: starting',
  'task api.2: running',
  'task api.1: running',
  'task api.3: starting',
  'task api.3: running',
];

/** A view model of one swarm. */
function view<V extends Omit<ViewModel, 'machines' | 'quorum' | 'otherSwarms' | 'messages'>>(picture: V) {
  const { managers } = picture;
  const reachable = managers.filter(({ state }) => state !== 'off').length;
  return {
    messages: [],
    ...picture,
    quorum: { reachable, needed: Math.floor(managers.length / 2) + 1 },
    otherSwarms: [],
  };
}

function frame(now: number, machines: readonly MachineViewModel[], more: Partial<Frame>): Frame {
  return {
    now,
    end: now,
    speed: 0,
    behind: false,
    machines: machines.map((each, i) => [i, each]),
    machineCount: machines.length,
    flights: [],
    links: [],
    ...more,
  };
}

const restMarks: Marks = {
  terms: [{ from: 0, term: 2, leader: 'manager1' }],
  timelineEvents: twoLines,
  busy,
  missing: [],
};

export const rest: Scene = {
  frame: frame(26.4 * s, six(), {
    speed: 1,
    picture: view({
      now: 26.4 * s,
      events: 2_000,
      leader: 'manager1',
      managers: [
        { name: 'manager1', state: 'leads', term: 2, copies: agreed(6) },
        follower('manager2', 17.9, 19, 6),
        follower('manager3', 16.8, 17.5, 6),
      ],
      log: entries(38, logWords),
      services: Object.values(services),
      waiting: [],
    }),
    marks: restMarks,
  }),
  terminal: `00:12 manager1 $ docker service ls
ID             NAME      MODE         REPLICAS   IMAGE          PORTS
czctjumlvlzg   api       replicated   3/3        shop/api:4.1
eb0yuwne78jw   web       replicated   5/5        nginx:1.28     *:80->80/tcp
`,
};

function leg(
  request: number,
  kind: RequestLeg['kind'],
  from: Stop,
  to: Stop,
  sent: number,
  due?: number,
): RequestLeg {
  return { request: `client/${request}`, kind, from, to, sent, due };
}

const client = { machine: '', port: 80 };
const requestsNow = 31 * s;

/** Four requests to worker1 in slow motion, one of them to a machine that has just lost its power. */
export const requests: Scene = {
  ...rest,
  frame: {
    ...rest.frame,
    now: requestsNow,
    end: requestsNow,
    speed: 0.001,
    machines: six().map((each, i) => [
      i,
      each.name === 'worker2'
        ? { ...each, truth: 'off', tasks: each.tasks.map((one) => ({ ...one, state: 'silent' as const })) }
        : each,
    ]),
    requests: [
      leg(1, 'request', client, { machine: 'worker1' }, requestsNow - 150, requestsNow + 150),
      leg(
        2,
        'request',
        { machine: 'worker1' },
        { machine: 'manager3', task: task('web.4').id },
        requestsNow - 200,
        requestsNow + 150,
      ),
      leg(
        3,
        'answer',
        { machine: 'manager1', task: task('web.1').id },
        { machine: 'worker1' },
        requestsNow - 150,
        requestsNow + 400,
      ),
      leg(
        4,
        'request',
        { machine: 'worker1' },
        { machine: 'worker2', task: task('web.5').id },
        requestsNow - 400,
      ),
    ],
  },
};

const electionNow = 43.02 * s;

export const election: Scene = {
  frame: frame(
    electionNow,
    six().map((each) =>
      each.name === 'manager1'
        ? { ...each, leads: false, truth: 'off', tasks: [task('web.1', { state: 'silent' })] }
        : each,
    ),
    {
      speed: 0.001,
      picture: view({
        now: electionNow,
        events: 2_900,
        messages: [
          {
            type: 'vote-response',
            term: 3,
            isAccepted: true,
            seq: 3,
            event: 2,
            from: 'manager2',
            to: 'manager3',
            due: electionNow + 200,
          },
        ] satisfies ViewModel['messages'],
        leader: undefined,
        managers: [
          {
            name: 'manager1',
            state: 'off',
            term: 2,
            since: 26.45 * s,
            copies: agreed(6),
          },
          follower('manager2', 18.8, 19, 6, { term: 3 }),
          {
            name: 'manager3',
            state: 'asks',
            term: 3,
            votes: { got: 1, refused: 0, needed: 2 },
            copies: agreed(6),
          },
        ],
        log: entries(38, logWords),
        services: Object.values(services),
        waiting: [],
      }),
      flights: [
        flight(1, 'manager3', 'manager1', 'vote?', electionNow - 300),
        flight(2, 'manager2', 'manager3', 'yes', electionNow - 120, electionNow + 200),
      ],
      marks: {
        terms: [{ from: 0, to: 26.45 * s, term: 2, leader: 'manager1' }],
        timelineEvents: [
          ...twoLines,
          { at: 26.45 * s, what: 'line', machine: 'manager1', line: 'lab crash manager1', clicked: true },
          { at: 26.45 * s, what: 'power-lost', machine: 'manager1' },
          { at: 26.45 * s, what: 'no-leader' },
          { at: 43.018 * s, what: 'asks', machine: 'manager3', term: 3 },
        ],
        busy,
        missing: [],
      },
    },
  ),
  terminal: '\u001b]7700;click\u000700:26 manager1 $ lab crash manager1\n00:31 manager2 $ docker node ls\n',
};

const paused: ServiceViewModel = {
  id: 'api-id',
  name: 'api',
  mode: 'replicated',
  running: 1,
  wanted: 3,
  image: 'shop/api:4.2',
  formerImage: 'shop/api:4.1',
  ports: [],
  update: 'paused',
  updated: 1,
};

const failed = (name: string) =>
  task(name, { wanted: 'stop', state: 'failed', image: 'shop/api:4.2', error: 'task: non-zero exit (1)' });
const waits = (name: string) => task(name, { state: 'ready', image: 'shop/api:4.2', startsAt: 46 * s });

export const update: Scene = {
  frame: frame(
    43.1 * s,
    [
      machine('manager1', [task('web.1')], { leads: true }),
      machine('manager2', [task('api.3', { image: 'shop/api:4.2' })]),
      machine('manager3', [task('web.4'), waits('api.1'), failed('api.1')]),
      machine('worker1', [task('web.3')]),
      machine('worker2', [task('web.5'), waits('api.2'), failed('api.2')]),
      machine('worker3', [task('web.2')]),
    ],
    {
      picture: view({
        now: 43.1 * s,
        events: 4_000,
        leader: 'manager1',
        managers: [
          { name: 'manager1', state: 'leads', term: 2, copies: agreed(6) },
          follower('manager2', 17.9, 19, 6),
          follower('manager3', 16.2, 17.5, 5, { copies: agreed(5) }),
        ],
        log: entries(67, [
          'task api.3: running',
          'task api.2: failed',
          'task api.2: new',
          'task api.2: assigned',
          'task api.2: ready',
          'api: updated',
        ]),
        services: [services.web, paused].filter((each) => each !== undefined),
        waiting: [],
      }),
      marks: {
        terms: [{ from: 0, term: 2, leader: 'manager1' }],
        timelineEvents: [
          ...twoLines,
          {
            at: 36.5 * s,
            what: 'line',
            machine: 'manager1',
            line: 'docker service update --image shop/api:4.2 api',
            clicked: false,
          },
          { at: 36.5 * s, what: 'updated', service: 'api', image: 'shop/api:4.2' },
          { at: 40.4 * s, what: 'task-failed', task: 'api.1', machine: 'manager3', error: 'exit 1' },
          { at: 43.1 * s, what: 'update-ended', service: 'api', how: 'paused' },
        ],
        busy: [...busy, { from: 36.5 * s, to: 43.1 * s }],
        missing: [{ from: 36.5 * s }],
      },
    },
  ),
  terminal: `00:36 manager1 $ docker service update --image shop/api:4.2 api
api
overall progress: 1 out of 3 tasks
1/3: ready     [======================================>            ]
2/3: ready     [======================================>            ]
3/3: running   [==================================================>]
service update paused: update paused due to failure or early termination of task a3yf2ipo1t1y89s0ycjfdvuxa
`,
  why: explained({
    subject: 'api',
    line: msg('updateStopped', msg('pausesUpdate', 'api'), overLimit),
    chain: [
      {
        at: 36.5 * s,
        actor: 'operator',
        sentence: msg('operatorTypes', quote('docker service update --image shop/api:4.2 api'), 'manager1'),
        facts: {},
        event: 1,
        root: 'command',
      },
      {
        at: 40.4 * s,
        actor: 'api.1',
        sentence: msg('imageExits', 'api.1', 'shop/api:4.2', 1, duration(2 * s)),
        facts: {},
        event: 2,
        root: 'image',
      },
      {
        at: 40.5 * s,
        actor: 'agent',
        sentence: msg(
          'taskReported',
          'manager3',
          'api.1',
          msg('state', 'failed'),
          quote('task: non-zero exit (1)'),
        ),
        facts: {},
        event: 3,
      },
      {
        at: 43.1 * s,
        actor: 'updater',
        sentence: msg('failureActionFires', overLimit, 'pause'),
        facts: {},
        event: 4,
      },
    ],
    next: msg('nothingWithin', msg('minutes', 3)),
    youCan: [{ text: msg('rollBack'), command: 'docker service rollback api' }],
    rule: {
      text: msg('ruleFailureAction', false),
      tag: 'src',
      reference: 'R-O88',
    },
  }),
};

const cutLinks: LinkViewModel[] = ['manager1', 'manager2'].map((from) => ({
  from,
  to: 'manager3',
  state: 'cut',
}));

export const cut: Scene = {
  frame: frame(
    71.4 * s,
    [
      machine('manager1', [task('web.1'), task('api.1')], { leads: true }),
      machine('manager2', [task('api.3'), task('web.4')]),
      machine('manager3', [task('web.4', { wanted: 'stop' }), task('api.1', { wanted: 'stop' })], {
        truth: 'cut',
        belief: 'down',
      }),
      machine('worker1', [task('web.3')]),
      machine('worker2', [task('web.5'), task('api.2')]),
      machine('worker3', [task('web.2')]),
    ],
    {
      picture: view({
        now: 71.4 * s,
        events: 6_000,
        leader: 'manager1',
        managers: [
          { name: 'manager1', state: 'leads', term: 2, copies: agreed(6) },
          follower('manager2', 18, 19, 6),
          {
            name: 'manager3',
            state: 'asks',
            term: 6,
            votes: { got: 1, refused: 0, needed: 2 },
            copies: agreed(2),
          },
        ],
        log: entries(48, [
          'task api.3: starting',
          'task api.3: running',
          'task web.4: ready',
          'task web.4: starting',
          'task web.4: running',
          'task api.1: running',
        ]),
        services: Object.values(services),
        waiting: [],
      }),
      links: cutLinks,
      marks: {
        terms: [{ from: 0, term: 2, leader: 'manager1' }],
        timelineEvents: [...twoLines, { at: 26.45 * s, what: 'cut-off', machine: 'manager3' }],
        busy,
        missing: [],
      },
    },
  ),
  terminal: '\u001b]7700;click\u000700:26 manager1 $ lab isolate manager3\n',
};

const branches: Branch[] = [
  { id: 0, name: 'main', line: 'lab crash manager1' },
  {
    id: 1,
    name: 'worker2 instead',
    line: 'lab crash worker2',
    parted: { from: 0, at: 26.45 * s },
  },
];

const crashed = [
  machine('manager1', [task('web.1', { state: 'silent' })], { truth: 'off', belief: 'unknown' }),
  machine('manager2', [task('api.3')]),
  machine('manager3', [task('web.4'), task('api.1')], { leads: true }),
  machine('worker1', [task('web.3')]),
  machine('worker2', [task('web.5'), task('api.2')]),
  machine('worker3', [task('web.2')]),
];

export const compare: Scene = {
  branches,
  frame: frame(66 * s, crashed, {
    picture: view({
      now: 66 * s,
      events: 6_000,
      leader: 'manager3',
      managers: [
        { name: 'manager1', state: 'off', term: 2, since: 26.45 * s, copies: agreed(6) },
        follower('manager2', 18, 19, 6, { term: 3 }),
        { name: 'manager3', state: 'leads', term: 3, copies: agreed(6) },
      ],
      log: entries(50, logWords),
      services: Object.values(services).map((each) =>
        each.name === 'web' ? { ...each, running: 4, believed: [5, 5] as const } : each,
      ),
      waiting: [],
    }),
    marks: {
      terms: [
        { from: 0, to: 26.45 * s, term: 2, leader: 'manager1' },
        { from: 43.05 * s, term: 3, leader: 'manager3' },
      ],
      timelineEvents: [...twoLines, { at: 26.45 * s, what: 'power-lost', machine: 'manager1' }],
      busy,
      missing: [{ from: 26.45 * s }],
    },
    beside: {
      branch: 1,
      comparison: {
        parted: 26.45 * s,
        lines: [
          { at: 26.45 * s, text: 'lab crash manager1' },
          { at: 26.45 * s, text: 'lab crash worker2' },
        ],
        rows: [
          { what: 'tasks', same: false, a: [7, 8], b: [8, 8] },
          { what: 'noticed', same: false, a: 'not yet', b: 10.9 * s },
          { what: 'leaderless', same: false, a: 16.6 * s, b: 0 },
          {
            what: 'leader',
            same: false,
            a: { machine: 'manager3', term: 3 },
            b: { machine: 'manager1', term: 2 },
          },
          { what: 'moved', same: false, a: [], b: ['web.5', 'api.2'] },
          { what: 'requests', same: true, a: [0, 401], b: [0, 401] },
        ],
        subjects: [undefined, undefined],
      },
      picture: view({
        now: 66 * s,
        events: 6_000,
        leader: 'manager1',
        managers: [
          { name: 'manager1', state: 'leads', term: 2, copies: agreed(6) },
          follower('manager2', 18, 19, 6),
          follower('manager3', 16, 17.5, 6),
        ],
        log: entries(50, logWords),
        services: Object.values(services),
        waiting: [],
        machines: [
          machine('manager1', [task('web.1'), task('api.2')], { leads: true }),
          machine('manager2', [task('api.3'), task('web.5')]),
          machine('manager3', [task('web.4'), task('api.1')]),
          machine('worker1', [task('web.3')]),
          machine(
            'worker2',
            [
              task('web.5', { wanted: 'stop', state: 'silent' }),
              task('api.2', { wanted: 'stop', state: 'silent' }),
            ],
            { truth: 'off', belief: 'down' },
          ),
          machine('worker3', [task('web.2')]),
        ],
      }),
      marks: {
        terms: [{ from: 0, term: 2, leader: 'manager1' }],
        timelineEvents: [...twoLines, { at: 26.45 * s, what: 'power-lost', machine: 'worker2' }],
        busy,
        missing: [{ from: 26.45 * s, to: 42 * s }],
      },
    },
  }),
  terminal: '01:06 manager2 $ docker service ps web --filter name=web.1\n',
};

/** A swarm of many machines: the same each time, without chance. */
function crowd(managers: number, workers: number, down: (i: number) => boolean): Scene {
  const names = ['web', 'api', 'search', 'cart', 'log', 'pay', 'queue', 'mail'];
  const all: ServiceViewModel[] = names.map((name, i) => ({
    id: `${name}-id`,
    name,
    mode: 'replicated',
    running: [118, 99, 59, 58, 56, 43, 39, 19][i] ?? 0,
    wanted: [120, 100, 60, 60, 57, 43, 40, 20][i] ?? 0,
    image: `shop/${name}:${i + 1}.0`,
    ports: [],
  }));
  const machines = Array.from({ length: managers + workers }, (_, i) => {
    const off = down(i);
    const place = Math.floor(i / 100);
    const count = managers + workers > 300 ? (i * 7919 + place * 31) % (place % 9 === 8 ? 12 : 8) : 9;
    return machine(
      i < managers ? `manager${i + 1}` : `worker${i - managers + 1}`,
      Array.from({ length: count }, (_, j) => {
        const name = names[(j * (i % 3) + j) % 8] ?? 'web';
        const starts = !off && i % 11 === 7 && j === 8;
        return {
          ...task(
            `${name}.${i * 10 + j}`,
            off ? { wanted: 'stop', state: 'silent' } : starts ? { state: 'starting' } : {},
          ),
          service: `${name}-id`,
        };
      }),
      { leads: i === 4, ...(off && { truth: 'off', belief: 'down' }) },
    );
  });
  return {
    frame: frame(494 * s, machines, {
      speed: 60,
      picture: view({
        now: 494 * s,
        events: 60_000,
        leader: 'manager5',
        managers: machines
          .slice(0, managers)
          .map(({ name }, i) =>
            i === 4
              ? { name, state: 'leads', term: 4, copies: agreed(6) }
              : follower(name, 12 + (i % 5), 17, 6, { term: 4 }),
          ),
        log: entries(2_209, [
          'task web.1: running',
          'task cart.31: assigned',
          'task web.88: assigned',
          'task search.24: running',
          '9 tasks created',
          '9 tasks placed',
        ]),
        services: all,
        waiting: [],
      }),
      marks: {
        terms: [
          { from: 0, to: 200 * s, term: 3, leader: 'manager1' },
          { from: 215 * s, term: 4, leader: 'manager5' },
        ],
        timelineEvents: [
          {
            at: 12 * s,
            what: 'line',
            machine: 'manager1',
            line: 'docker stack deploy -c shop.yml shop',
            clicked: false,
          },
          { at: 200 * s, what: 'power-lost', machine: 'manager1' },
          { at: 382 * s, what: 'updated', service: 'search', image: 'shop/search:3.1' },
          { at: 470 * s, what: 'power-lost', machine: 'worker17' },
        ],
        busy: [{ from: 12 * s, to: 60 * s }, { from: 382 * s }],
        missing: [{ from: 470 * s }],
      },
    }),
    terminal: '',
  };
}

export const many = crowd(7, 50, (i) => i === 23);
export const map = crowd(7, 4_993, (i) => i >= 2_600 && i < 2_700);

export const scenes = { rest, requests, election, update, cut, compare, many, map };

function explained(draft: Draft): PageExplanation {
  return { en: localize(draft, english), zh: localize(draft, chinese) };
}
