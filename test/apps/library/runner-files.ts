// Test files of a user who forgets `finish` or `await`, and sound ones that look alike.

const preamble = `
import assert from 'node:assert';
import * as fc from 'fast-check';
import { createLab } from 'swarmlab';
import { assertScenario, holds, plans, tolerance } from 'swarmlab/testing';
const cluster = { managers: 1, workers: 2 };
const property = 'web.running >= 1 within 10s';
const create = 'service create --name web --constraint node.hostname==worker1 nginx';
const swarms = plans({ cluster, setup: ['docker ' + create] });
function deployed() { const lab = createLab(cluster); lab.docker(create); return lab; }
function stated() { const lab = deployed(); lab.property(property); return lab; }
// These two violate their property unless worker1 is repaired.
function doomed() { const lab = stated(); lab.crash('worker1'); return lab; }
function guarded() {
  const lab = deployed();
  lab.invariant('it is early', () => lab.seconds < 15);
  lab.crash('worker1');
  return lab;
}
function script(lab) { lab.docker(create); lab.property('web.running >= 0'); }
const endless = (signal) => holds('web.running >= 0').assert(swarms, { numRuns: 100000, signal });
`;

const soundLabs = `
test('a property that holds', () => void stated().crash('worker2'));
test('a property that is not tested', () => void deployed().property('db.running >= 1'));
test('abandoned clones', () => { const lab = doomed(); lab.clone(); lab.clone({ seed: 2 }).wait('1s'); });

const shared = [doomed()];
beforeAll(() => void shared.push(doomed(), guarded()));
test('creates labs for the next test', () => void shared.push(doomed(), guarded()));
test('finds them unfinished', () => { for (const lab of shared) { assert(lab.seconds < 13); lab.wait('1ms'); } });
afterAll(() => { for (const lab of shared) { lab.repair(); try { lab.finish(); } catch {} } });

let current;
test('an invariant reads a shared variable', () => {
  current = deployed();
  current.invariant('web runs', () => current.alive('web').length === 1);
  current.crash('worker2');
});
test('which then holds another lab', () => { current = deployed(); current.crash('worker1'); });

test('a caught violation', () => assert.throws(() => doomed().wait('1m'), /is violated/));
test('a caught timeout', () => assert.throws(() => doomed().until('web.running = 2', '1s')));
test('a failure that fast-check shrinks', () => {
  const predicate = (seconds) => { const lab = doomed(); assert(seconds < 2); lab.finish(); };
  assert.throws(() => fc.assert(fc.property(fc.nat(9), predicate), { seed: 1 }));
});
`;

const soundSearches = `
test('concurrent searches, of which one rejects', () =>
  assert.rejects(Promise.all([endless(), assertScenario(() => { throw new Error('mistake'); })]), /mistake/));
test("fast-check's time limit", () =>
  fc.check(fc.asyncProperty(swarms, holds('web.running >= 0')), { interruptAfterTimeLimit: 1 }).then(() => {}));
test('an aborted search', () => {
  const controller = new AbortController();
  endless(controller.signal).catch(() => {});
  controller.abort();
});
`;

const soundInVitest = `
for (const name of ['one', 'two'])
  test.concurrent(name, async () => {
    const lab = doomed();
    await new Promise(name === 'one' ? queueMicrotask : setImmediate);
    assert.throws(() => lab.finish(), /is violated/);
  });
test.fails('an expected failure', () => { doomed(); assert.fail(); });
test.fails('a timeout', () => endless(), 1);
test('a skipped test', ({ skip }) => { doomed(); skip(); });
test('a lab in a hook', ({ onTestFinished }) => onTestFinished(() => void stated()));
const references = [];
for (const name of ['first', 'second', 'third'])
  test(name + ' lab without finish', () => void references.push(new WeakRef((stated().marker = {}))));
// V8's compiler may still hold one of them.
test('labs are not kept', async () => {
  await new Promise(setImmediate);
  gc();
  assert(references.some((each) => each.deref() === undefined));
});
`;

const soundInNode = `test('a test that is to do', { todo: true }, () => { doomed(); assert.fail(); });`;

const lacksFinish = /\.mjs:\d+:\d+: the test lacks lab\.finish\(\), which would have thrown:\s.*is violated/;
const lacksAwait = /\.m?js:\d+:\d+: the test file has ended before the verdict of .*: add await/;

interface UserFile {
  readonly code: string;
  /** The error with which the file fails. Without one, it passes. */
  readonly error?: RegExp;
}

const labFiles: Record<string, UserFile> = {
  finish: { code: "test('it', () => void doomed()); test('next', () => {});", error: lacksFinish },
  invariant: { code: "test('it', () => void guarded());", error: lacksFinish },
  shared: { code: "const lab = stated(); test('it', () => void lab.crash('worker1'));", error: lacksFinish },
  lazy: {
    code: "let lab; test('it', () => { lab = stated(); }); test('next', () => void lab.crash('worker1'));",
    error: lacksFinish,
  },
  loop: {
    code: "test('it', () => { doomed(); for (let i = 0; i < 10; i++) stated(); });",
    error: lacksFinish,
  },
  'after-error': {
    code: "test('it', () => { const lab = stated(); assert.throws(() => lab.docker('bad')); lab.crash('worker1'); });",
    error: lacksFinish,
  },
  sync: {
    code: "test('it', () => fc.assert(fc.property(swarms, holds(property)), { includeErrorInReport: true }));",
    error: /fc\.property cannot wait for holds\(\.\.\.\): use fc\.asyncProperty/,
  },
};

const searchFiles: Record<string, UserFile> = {
  assert: { code: "test('it', () => void endless());", error: lacksAwait },
  scenario: {
    code: "test('it', () => void assertScenario(script, { seeds: [1, 2, 3, 4, 5] }));",
    error: lacksAwait,
  },
  tolerance: { code: "test('it', () => void tolerance(script));", error: lacksAwait },
  predicate: {
    code: "test('it', () => void fc.assert(fc.asyncProperty(swarms, holds('web.running >= 0'))));",
    error: lacksAwait,
  },
};

const runners = {
  vitest: {
    imports: "import { afterAll, beforeAll, test } from 'vitest';",
    files: { ...labFiles, ...searchFiles, sound: { code: soundLabs + soundInVitest + soundSearches } },
  },
  // It waits for a forgotten search by itself.
  node: {
    imports: "import { after as afterAll, before as beforeAll, test } from 'node:test';",
    files: { ...labFiles, sound: { code: soundLabs + soundInNode } },
  },
};

export function userFiles(runner: keyof typeof runners): readonly (UserFile & { readonly path: string })[] {
  const { imports, files } = runners[runner];
  return Object.entries<UserFile>(files).map(([name, file]) => ({
    ...file,
    path: `${runner}/${name}.test.mjs`,
    code: imports + preamble + file.code,
  }));
}
