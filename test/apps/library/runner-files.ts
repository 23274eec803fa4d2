// Test files of a user who forgets `finish`, `close` or `await`, and sound ones that look alike.

const preamble = `
import assert from 'node:assert';
import * as fc from 'fast-check';
import { createLab } from 'swarmlab';
// Without isolation, the endless search of an earlier file would slow down all later files.
globalThis.endlessSearch?.abort();
const cluster = { managers: 1, workers: 2 };
const property = 'web.running >= 1 within 10s';
const create = 'service create --name web --constraint node.hostname==worker1 nginx';
function deployed(seed) { const lab = createLab({ cluster, seed }); lab.docker(create); return lab; }
function stated(seed) { const lab = deployed(seed); lab.property(property); return lab; }
// It violates its property unless worker1 is repaired.
function doomed() { const lab = stated(); lab.crash('worker1'); return lab; }
`;

const searches = `
import { assertScenario, holds, plans, tolerance } from 'swarmlab/testing';
const swarms = plans({ cluster, setup: ['docker ' + create] });
function script(lab) { lab.docker(create); lab.property('web.running >= 0'); }
const endless = (signal = (globalThis.endlessSearch = new AbortController()).signal) =>
  holds('web.running >= 0').assert(swarms, { numRuns: 100000, signal });
const rejecting = () => assertScenario(() => { throw new Error('mistake'); });
`;

const server = "import { startSwarm } from 'swarmlab/server';\n";

const sound = `${searches}${server}
test('a lab without a property', () => void deployed().crash('worker1'));
test('a finished lab', () => void stated().finish());
test('a property that has ended', () => stated().endProperty('all'));
test('a discarded lab', () => doomed().discard());
test('a caught violation', () => assert.throws(() => doomed().wait('1m'), /is violated/));
test('a violation at the end', () => assert.throws(() => doomed().finish(), /is violated/));
test('clones that state nothing', () => { const lab = doomed(); lab.clone().clone().wait('1s'); lab.discard(); });
test('a finished clone', () => { const clone = deployed().clone(); clone.property(property); clone.finish(); });
test('a loop over seeds', () => { for (let seed = 1; seed <= 6; seed++) stated(seed).finish(); });
test('fc.pre', () => {
  const predicate = (seed) => { const lab = stated(seed); if (seed < 5) lab.discard(); fc.pre(seed >= 5); lab.finish(); };
  fc.assert(fc.property(fc.nat(9), predicate), { seed: 1, numRuns: 4, examples: [[1]] });
});

const shared = [stated()];
beforeAll(() => void shared.push(stated()));
test('creates a lab for the next test', () => void shared.push(doomed()));
test('uses the shared labs', () => { for (const lab of shared) lab.wait('1ms'); });
afterAll(() => { for (const lab of shared) { lab.repair(); lab.finish(); } });

test('a closed swarm', async () => { await (await startSwarm({ cluster, properties: ['has quorum'] })).close(); });
test('a search that is awaited later', async () => {
  const search = assertScenario(script, { seeds: [1] });
  await assertScenario(script, { seeds: [1, 2, 3] });
  await search;
});
test('an expected rejection', () => assert.rejects(rejecting(), /mistake/));
test('an aborted search', () => {
  const controller = new AbortController();
  endless(controller.signal).catch(() => {});
  controller.abort();
});
test('labs are not kept', async () => {
  const references = [1, 2, 3].map(() => { const lab = doomed(); lab.discard(); return new WeakRef((lab.marker = {})); });
  await new Promise(setImmediate);
  gc();
  // V8's compiler may still hold one of them.
  assert(references.some((each) => each.deref() === undefined));
});
test('a lab is not kept by the function that has cloned it', async () => {
  const references = [1, 2, 3].map(() => {
    const lab = deployed();
    const tryOut = () => lab.clone().crash('worker1');
    tryOut();
    return new WeakRef((lab.marker = {}));
  });
  await new Promise(setImmediate);
  gc();
  assert(references.some((each) => each.deref() === undefined));
});
test("fast-check's time limit", async () => {
  const predicate = holds('web.running >= 0');
  // Version 5 has a plugin for it.
  const limit = fc.interruptAfterTimeLimit ? { plugins: [fc.interruptAfterTimeLimit(1)] } : { interruptAfterTimeLimit: 1 };
  await fc.assert(fc.asyncProperty(swarms, predicate), limit).catch(() => {});
});
`;

const concurrent = (last: string): string => `
for (const name of ['one', 'two'])
  test.concurrent(name, async () => {
    const lab = stated();
    await new Promise(name === 'one' ? queueMicrotask : setImmediate);
    if (name === 'one') lab.finish(); else ${last};
  });`;

const flaky =
  'let tries = 0; const flaky = () => { const lab = stated(); assert(tries++ > 0); return lab; };';

const fixture = (scope: string, teardown: string): string => `
test.extend({ lab: [async ({}, use) => { const lab = stated(); await use(lab); ${teardown} }, { scope: '${scope}' }] })(
  'a fixture of the ${scope}', ({ lab }) => void lab.crash('worker1'));`;

const lacksFinish =
  /\.mjs:\d+:\d+: there was no verdict on the properties of this lab: end it with lab\.finish/;
const lacksClose = /\.mjs:\d+:\d+: there was no verdict on the properties of this swarm: .*swarm\.close/;
const lacksAwait = /\.m?js:\d+:\d+: there was no verdict from .*: add await/;

export const runnerNames = ['vitest', 'jest', 'node', 'plain'] as const;
type Runner = (typeof runnerNames)[number];

interface UserFile {
  /** For all runners, or for those that have the feature. */
  readonly code: string | Partial<Record<Runner, string>>;
  /** The error with which the file fails. Without one, it passes. */
  readonly error?: RegExp;
}

const expectedFailure = (body: string, after = '') => ({
  vitest: `test.fails('it', () => { ${body} }); ${after}`,
  jest: `test.failing('it', () => { ${body} }); ${after}`,
  node: `test('it', { todo: true }, () => { ${body} }); ${after}`,
});

const retried = (body: string) => ({
  vitest: `${flaky} test('it', { retry: 1 }, () => { ${body} });`,
  jest: `import { jest } from '@jest/globals'; jest.retryTimes(1); ${flaky} test('it', () => { ${body} });`,
});

/** A process waits for a search by itself, so only these runners can end before its verdict. */
const endingEarly = (code: string) => ({ vitest: searches + code, jest: searches + code });

const lab = (code: UserFile['code']): UserFile => ({ code, error: lacksFinish });

/** Which calls leave a lab without its verdict does not depend on the runner. */
const labInOneRunner = (code: string): UserFile => lab({ vitest: code });

const files: Record<string, UserFile> = {
  sound: { code: sound },
  'sound-failure': { code: expectedFailure('doomed(); assert.fail();') },
  'sound-retry': { code: retried('flaky().finish();') },
  'sound-concurrent': { code: { vitest: concurrent('lab.finish()'), jest: concurrent('lab.finish()') } },
  'sound-vitest': {
    code: {
      vitest: `${searches}${server}
        ${fixture('test', 'lab.repair(); lab.finish();')}
        ${fixture('file', 'lab.repair(); lab.finish();')}
        beforeAll(() => { const lab = stated(); return () => void lab.finish(); });
        test.fails('a timeout', () => endless(), 1);
        test('a skipped test', ({ skip }) => { doomed(); skip(); });
        test('a hook', ({ onTestFinished }) => onTestFinished(() => void stated().finish()));
        test('an open swarm without a property', async () => void (await startSwarm(cluster)));`,
    },
  },
  'sound-exit': { code: { plain: "const lab = stated(); process.on('exit', () => lab.finish());" } },

  holding: lab("test('it', () => void stated()); test('next', () => {});"),
  invariant: labInOneRunner("test('it', () => void deployed().invariant('it is early', () => true));"),
  shared: lab("const lab = stated(); test('it', () => void lab.crash('worker1'));"),
  loop: labInOneRunner(
    "test('it', () => { doomed(); for (let seed = 1; seed <= 6; seed++) stated(seed).finish(); });",
  ),
  'after-error': labInOneRunner(
    "test('it', () => assert.throws(() => doomed().until('web.running = 2', '1s')));",
  ),
  'new-world': labInOneRunner(`test('it', () => {
    const lab = deployed(); lab.fork('start'); lab.property(property); lab.crash('worker1');
    assert.throws(() => lab.wait('1m'), /is violated/); lab.loadWorld('start');
  });`),
  unmet: labInOneRunner(
    "test('it', () => { const lab = deployed(); lab.property('sometimes web.running = 2'); lab.endProperty('all'); });",
  ),
  original: labInOneRunner("test('it', () => void stated().clone().finish());"),
  clone: labInOneRunner(
    "test('it', () => { const lab = stated(); lab.clone().property('has quorum'); lab.finish(); });",
  ),
  pre: labInOneRunner(`test('it', () => {
    const predicate = (seed) => { const lab = stated(seed); fc.pre(seed >= 5); lab.finish(); };
    fc.assert(fc.property(fc.nat(9), predicate), { seed: 1, numRuns: 2, examples: [[1]] });
  });`),
  'beside-failure': lab(expectedFailure('assert.fail();', 'beforeAll(() => void doomed());')),
  'after-failure': lab(
    expectedFailure(
      'lab = stated(); assert.fail();',
      "var lab; test('next', () => void lab.crash('worker1'));",
    ),
  ),
  retry: lab(retried('flaky();')),
  concurrent: lab({ vitest: concurrent('return'), jest: concurrent('return') }),
  'concurrent-failure': lab({
    vitest: `test.concurrent('it', async () => { await new Promise(setImmediate); doomed(); });
      test.concurrent.fails('other', async () => { for (const _ of [1, 2]) await new Promise(setImmediate); assert.fail(); });`,
  }),
  fixture: lab({ vitest: fixture('file', '') }),
  'own-exit-code': lab({ plain: "stated(); process.on('exit', () => { process.exitCode = 0; });" }),
  swarm: {
    // Its ports keep a process alive.
    code: {
      vitest: `${server} test('it', async () => void (await startSwarm({ cluster, properties: ['has quorum'] })));`,
      jest: `${server} test('it', async () => void (await startSwarm(cluster)).lab.property('has quorum'));`,
      plain: `${server} await (await startSwarm(cluster)).run('lab property "has quorum"'); process.exit(0);`,
    },
    error: lacksClose,
  },
  scenario: {
    code: `${searches} test('it', () => void assertScenario(script, { seeds: [1] }));`,
    error: lacksAwait,
  },
  tolerance: {
    code: endingEarly("test('it', () => void tolerance(script, { cluster, upTo: 1 }));"),
    error: lacksAwait,
  },
  helper: {
    code: endingEarly(`test('it', () => void (async () => { await endless(); })());
      test('next', () => assert.rejects(rejecting()));`),
    error: lacksAwait,
  },
  predicate: {
    code: endingEarly(
      "test('it', () => void fc.assert(fc.asyncProperty(swarms, holds('web.running >= 0'))));",
    ),
    error: lacksAwait,
  },
};

const imports: Record<Runner, string> = {
  vitest: "import { afterAll, beforeAll, test } from 'vitest';",
  jest: '',
  node: "import { after as afterAll, before as beforeAll, test } from 'node:test';",
  plain:
    'const steps = [[], [], []]; const [beforeAll, test, afterAll] = steps.map((list) => (...args) => list.push(args.at(-1)));',
};

export function userFiles(runner: Runner) {
  const end = runner === 'plain' ? '\nfor (const step of steps.flat()) await step();' : '';
  return Object.entries(files).flatMap(([name, { code, error }]) => {
    const body = typeof code === 'string' ? code : code[runner];
    const path = `${runner}/${name}.test.mjs`;
    return body === undefined ? [] : [{ name, path, error, code: imports[runner] + preamble + body + end }];
  });
}
