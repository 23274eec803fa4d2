// The questions about the swarm: what the files show, what is asked, and that the printed answers settle it.

import { describe, expect, test } from 'vitest';
import { generateSetup } from '../../../src/tools/project/cluster/cluster.ts';
import { noSettings, readSettings } from '../../../src/tools/project/load/settings.ts';
import { openStack } from '../../../src/tools/project/load/stack-file.ts';
import { stackFilesOf } from '../../../src/tools/project/project.ts';
import { chinese } from '../../../src/tools/stack-check/catalogue/chinese.ts';
import { checkStack } from '../../../src/tools/stack-check/check.ts';
import { commonFolders } from '../../../src/tools/stack-check/report/common-folders.ts';
import { questionsOf } from '../../../src/tools/stack-check/report/questions.ts';
import type { StackResult, TrialGroup } from '../../../src/tools/stack-check/result.ts';
import { loaded } from '../project/in-memory.ts';
import { graded, postgres } from './checks.ts';
import { englishLines } from './chinese.ts';
import { reportText } from './report-text.ts';

/** A stack for each text, named `a`, `b` and so on. */
const stacksOf = (...texts: readonly string[]) =>
  texts.map((text, i) => ({ stack: 'abc'.charAt(i), text, env: new Map() }));
const where = (...constraints: readonly string[]) =>
  `deploy: { placement: { constraints: [${constraints}] } }`;
const database = (keys = '') =>
  `volumes: { rows: {} }\nservices: { db: { ${postgres}, volumes: ['rows:/var/lib/postgresql/data'], ${keys} } }`;
const site = (keys = '') => `services: { web: { image: nginx, ports: ['80:80'], ${keys} } }`;

const check = (texts: readonly string[], yaml = '', groups: readonly TrialGroup[] = ['machine drained']) =>
  checkStack(stacksOf(...texts), { ...readSettings(yaml, 'swarmlab.yml'), groups: new Set(groups) });
const topics = (result: StackResult) => questionsOf(result).map(({ topic }) => topic);
const options = { file: 'a.yml' };
const reportOf = (result: StackResult) => reportText({ ...result, fixedText: '' }, options);
/** The lines below `answers`, with their indentation. */
const printedAnswers = (result: StackResult) =>
  /^answers .*\n((?: .*\n)+)/m.exec(reportOf(result))?.[1] ?? '';

/** Those lines, with each value replaced by its alternative. */
const correctedAnswers = (result: StackResult) =>
  printedAnswers(result).replace(/^( *)(\w+: \{ )?.*#.*\bor (.*)$/gm, (_, indent, start, setting) =>
    start === undefined ? indent + setting : `${indent}${start}${setting} }`,
  );

describe('the generated swarm', () => {
  const clusterFor = (texts: readonly string[], settings = noSettings) =>
    generateSetup(stacksOf(...texts).map(openStack), settings).cluster;
  const onManager = where('node.role == manager');
  const onNamed = where('node.role == manager', 'node.hostname == pi');

  test.each([
    ['all stacks are on the manager', [database(onManager), site(onManager)], 1],
    ['all stacks are on one named manager', [database(onNamed), site(onNamed)], 1],
    ['a single stack is on the managers', [database(onManager)], 6],
    ['a service may run anywhere', [database(onManager), site()], 6],
    ['one service chooses among the managers', [database(onNamed), site(onManager)], 6],
  ])('if %s', (_, texts, machines) => {
    const { managers, workers = 0 } = clusterFor(texts);
    expect(managers + workers).toBe(machines);
  });

  test('gives every host name a machine, and a manager to the name of one', () => {
    const pinned = (...hosts: readonly string[]) =>
      hosts.map((host) => site(where(`node.hostname == ${host}`)));
    const size = { ...noSettings, managers: 1, workers: 2 };
    expect(clusterFor(pinned('pi-master', 'pi-a', 'pi-b'), size).names?.managers).toEqual(['pi-master']);
    expect(clusterFor(pinned('x', 'y', 'z'), size).names).toEqual({ managers: ['z'], workers: ['y', 'x'] });
  });

  test.each([
    ['n1', 1],
    ['n2', 2],
  ])('keeps the labels of a script on n1 and %s on %i machines', (node, machines) => {
    const nodeLabels = [
      ['n1', 'a=1'],
      [node, 'b=1'],
    ] as const;
    const stacks = stacksOf(database(where('node.labels.a == 1')), database(where('node.labels.b == 1')));
    const { cluster } = generateSetup(
      stacks.map((stack) => openStack({ ...stack, nodeLabels })),
      noSettings,
    );
    expect(Object.keys(cluster.nodes ?? {})).toHaveLength(machines);
  });

  test('has one machine with the label of two servers in different stacks', () => {
    const store = `volumes: { files: {} }\nservices: { s: { image: minio/minio, volumes: ['files:/data'], ${where('node.labels.disk == big')} } }`;
    expect(Object.keys(clusterFor([store, store]).nodes ?? {})).toHaveLength(1);
  });
});

describe('the number of machines', () => {
  test('causes no error in several stacks, until the printed answer confirms it', async () => {
    const texts = [database(), site()];
    const guessed = await check(texts);
    expect([graded(guessed), topics(guessed)]).toEqual([['warning data-left-behind a_db'], ['machines']]);
    const answered = await check(texts, correctedAnswers(guessed));
    expect([answered.managers, answered.workers, graded(answered), topics(answered)]).toEqual([1, 0, [], []]);
    const confirmed = await check(texts, printedAnswers(guessed));
    expect([graded(confirmed), topics(confirmed)]).toEqual([['error data-left-behind a_db'], []]);
  });

  test('labels a warning with the answer for which it holds', async () => {
    const result = { ...(await check([database()])), fixedText: '' };
    expect(reportText(result, options)).toMatch(/How many machines.*\n {2}if several +warning 1/);
    expect(reportText(result, { ...options, catalogue: chinese })).toMatch(
      /多少台机器.*\n {2}若有多台 +警告/,
    );
  });

  test('is no excuse where the files need a second machine', async () => {
    const result = await check([database(), site(where('node.role == worker'))], 'managers: 1');
    expect(graded(result)).toEqual(['error data-left-behind a_db']);
    expect(printedAnswers(result).trim()).toBe('workers: 3  # or workers: 1');
  });

  test('is asked for a single stack if an address survives only because there are several managers', async () => {
    const texts = [site(where('node.role == manager'))];
    const guessed = await check(texts, 'workers: 0', ['machine lost']);
    expect(questionsOf(guessed).map(({ text }) => text)).toEqual([
      expect.stringContaining('takes down web:80'),
    ]);
    expect(printedAnswers(guessed).trim()).toBe('managers: 3  # or managers: 1');
    expect(topics(await check([site()], 'workers: 0', ['machine lost']))).toEqual([]);
  });

  test('is asked if a pass rests on one machine, unless that is accepted', async () => {
    const texts = [database(where('node.role == manager')), site(where('node.role == manager'))];
    expect(reportOf(await check(texts, '', ['new image']))).toMatch(/^PASSED.*\nquestion 1 .*Assumed: one,/s);
    expect(topics(await check(texts, 'accept: [{ caveat: swarm-size, reason: it is }]', []))).toEqual([]);
  });
});

test('the printed answers are one valid file, after which only the questions beyond three are left', async () => {
  const texts = [
    `services:
  books: { image: example/books, volumes: ['/mnt/pool/books:/x', './a:/a', './b/c:/b'], ${where('node.role == worker')} }
  films: { image: example/films, volumes: ['/mnt/nfs/films:/y', '/mnt/nfs/art:/z'] }`,
    database(
      `deploy: { resources: { reservations: { memory: 6G } }, placement: { constraints: [node.labels.db == yes] } }`,
    ),
  ];
  const guessed = await check(texts, 'managers: 1\nworkers: 3');
  const answers = printedAnswers(guessed);
  expect(topics(guessed)).toEqual(['machine size', 'labels', 'storage', 'storage']);
  expect([...readSettings(answers, 'x').storage.keys()]).toEqual(['/mnt/pool/books', '.']);
  expect(reportOf(guessed)).toMatch(/only if .*\/mnt\/nfs/);
  expect(
    englishLines(reportText({ ...guessed, stack: 'a', fixedText: '' }, { ...options, catalogue: chinese })),
  ).toEqual([]);
  const confirmed = await check(texts, `    managers: 1\n    workers: 3\n${answers}`);
  expect(graded(guessed)).not.toEqual([]);
  expect(graded(confirmed)).toEqual(graded(guessed).map((each) => each.replace('warning', 'error')));
  expect(topics(confirmed)).toEqual(['storage']);
});

test('pasted unedited, the answers about images hide no finding', async () => {
  const texts = [
    `volumes: { files: {} }
services:
  a: { image: example/a, deploy: { restart_policy: { condition: on-failure } } }
  b: { image: example/b, volumes: ['files:/files'] }`,
  ];
  const [size, groups] = [
    '    managers: 1\n    workers: 1\n',
    ['engine restart', 'machine drained'],
  ] as const;
  const guessed = await check(texts, size, groups);
  const answers = printedAnswers(guessed);
  expect(graded(await check(texts, size + answers, groups))).toEqual([
    'warning data-left-behind b',
    'warning never-back a',
  ]);
  const uncommented = answers.replace(/^( *)# /gm, '$1');
  expect(graded(await check(texts, size + uncommented, groups))).toEqual(['warning never-back a']);
});

test('the answer for shared paths does not cover a local one beside them', async () => {
  const mounts = `['/mnt/pool/nfs/a:/a', '/mnt/pool/gluster/b:/b', '/mnt/pool/c:/c']`;
  const guessed = await check([`services: { a: { image: example/a, volumes: ${mounts} } }`]);
  const { storage } = readSettings(printedAnswers(guessed), 'x');
  expect([...storage].filter(([, scope]) => scope === 'shared').map(([path]) => path)).toEqual([
    '/mnt/pool/nfs/a',
    '/mnt/pool/gluster/b',
  ]);
});

test('a label is asked about if an address survives only because several machines have it', async () => {
  const texts = [site(where('node.labels.web == yes'))];
  const guessed = await check(texts, 'managers: 1\nworkers: 2', ['machine lost']);
  expect(printedAnswers(guessed).trim()).toBe('labels: { web=yes: 2 }');
});

test('a lack of room is an error only once the size and the number of the machines are known', async () => {
  const texts = [site('deploy: { replicas: 2, resources: { reservations: { cpus: "3" } } }')];
  const oneMachine = 'managers: 1\nworkers: 0\n';
  const fitting = await check(texts, oneMachine, []);
  expect([graded(fitting), printedAnswers(fitting).trim()]).toEqual([[], 'cpus: 16']);
  expect(graded(await check(texts, 'managers: 1\ncpus: 2', []))).toEqual(['error never-comes-up web']);
});

test.each([
  ['/mnt/pool/a /mnt/pool/b/c', '/mnt/pool'],
  ['/mnt/a/x /mnt/b/x', '/mnt/a/x /mnt/b/x'],
  ['/data/a /data/b', '/data'],
  ['/var/lib/a /var/lib/b', '/var/lib/a /var/lib/b'],
  ['./a ./a/b ../c', './a ../c'],
  ['$DATA/a $DATA/b rows rows', '$DATA rows'],
])('%s are asked about as %s', (names, folders) => {
  expect(commonFolders(names.split(' '))).toEqual(folders.split(' '));
});

test('two alternatives are a question, and the printed answer settles it', async () => {
  const files = {
    'a.yml': 'services:\n  web: { image: nginx, ports: ["80:80"] }',
    'b.yml': 'services:\n  app: { image: httpd, ports: ["80:80"] }',
  };
  const { project } = loaded(files);
  const settings = { skipped: project.skipped, managers: 1, workers: 0, groups: new Set([]) };
  const guessed = await checkStack(stackFilesOf(project), settings);
  expect([topics(guessed), printedAnswers(guessed).trim()]).toEqual([
    ['files'],
    'stacks: { "a": a.yml }  # or "b": b.yml',
  ]);
  const answered = loaded({ ...files, 'swarmlab.yml': printedAnswers(guessed) });
  expect([answered.stacks, answered.skipped]).toEqual([['a a.yml'], []]);
  expect(loaded({ ...files, 'swarmlab.yml': correctedAnswers(guessed) }).stacks).toEqual(['b b.yml']);
});
