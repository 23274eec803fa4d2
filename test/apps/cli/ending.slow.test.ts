// However a command is ended, a failing input never gives exit code 0, and no announced violation is lost.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { describe, expect, onTestFinished, test } from 'vitest';
import { splitCommandLine } from '../../../src/lab/base/shell-words.ts';
import { cli } from '../../support/built.ts';
import { needs } from '../../support/installed.ts';
import { cases, inBothTiers, inFullRun, tierItems } from '../../support/tiers.ts';
import { inProcess, inProcessWith } from './in-process.ts';

const scenario = (last: string): string => `export default {
  title: 'The only worker is lost',
  cluster: { managers: 1, workers: 1 },
  limits: { time: '100000h', events: 1e12 },
  script(lab) {
    lab.service.create('web', { image: 'nginx', constraints: ['node.role==worker'] });
    lab.untilConverged();
    lab.property('web.running >= 1 within 5s');
    ${last};
  },
};`;

/** A scenario that loops without end in the runs for which the condition is true. */
const looping = (condition: string, last = ''): string =>
  scenario(`if (${condition}) { console.error('in a long run'); for (;;) lab.wait('1s'); } ${last}`);
const isDeferring = "process.listenerCount('SIGINT') > 0";
const violation = "lab.crash('worker1'); lab.wait('30s')";

const inputs = {
  'bad.mjs': scenario(violation),
  'endless.mjs': looping('true'),
  'loops.mjs': looping(isDeferring),
  'loops-in-child.mjs': looping('process.send'),
  'loops-later.mjs': looping('(globalThis.runs = (globalThis.runs ?? 0) + 1) > 1', violation),
  // Once a run has failed, the draft of its counterexample exists.
  'loops-in-report.mjs': looping("process.getBuiltinModule('node:fs').existsSync('saved.json')"),
  // For runs without code of the user, which print nothing. Each event calls `Math.imul`.
  'busy.cjs': `const { imul } = Math;
let calls = 0;
Math.imul = (a, b) => {
  if (++calls % 1e6 === 0 && ${isDeferring}) console.error('in a long run');
  return imul(a, b);
};`,
  // The copy arrives at the worst moment: when the command has just received the first signal.
  'forwards.cjs': `if (require('node:worker_threads').isMainThread) {
  const { emit } = process;
  let signals = 0;
  process.emit = (name, ...args) => {
    const result = emit.call(process, name, ...args);
    if (name === 'SIGINT' && ++signals === 1) process.kill(process.pid, name);
    return result;
  };
}`,
  'deaf.mjs': scenario(
    "console.error('in a long run'); Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)",
  ),
  'good.mjs': scenario("lab.wait('1s')"),
  'exits.mjs': scenario('process.exit(0)'),
  'pair.sh': `lab cluster --managers 1 --workers 2
docker service create -q --name web --constraint node.role==worker nginx
lab property 'web.running >= 1 within 5s'`,
  // Its report needs no search for a fix.
  'node.sh': "lab cluster --managers 1 --workers 2; lab property 'node worker2 ready within 5s'",
  'stack.yml': 'services: { db: { image: "postgres:17", environment: { POSTGRES_PASSWORD: secret } } }',
  // A check prints no progress into a pipe, so two warnings mark the start and the end of its trials.
  'swarmlab.yml': '{ managers: 1, workers: 2, images: { unused: { healthcheck: true } } }',
  'swarmlab.yaml': '{}',
};

function folderOfInputs(): string {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-ending-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(inputs)) writeFileSync(join(folder, name), text);
  return folder;
}

type Ending = NodeJS.Signals | 'closed output';

interface Start {
  readonly stdout?: number | 'pipe';
  readonly nodeFlags?: readonly string[];
}

/** Ends the command once it has printed a line. Without one, it does so at the start. */
async function ended(
  line: string,
  ending: Ending | ((child: ChildProcess) => void) | undefined,
  after?: RegExp,
  { stdout = 'pipe', nodeFlags = [] }: Start = {},
) {
  needs('posix');
  const folder = folderOfInputs();
  const child = spawn(process.execPath, [...nodeFlags, cli, ...splitCommandLine(line)], {
    cwd: folder,
    stdio: ['pipe', stdout, 'pipe'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  const printed = { out: '', err: '', wasEnded: false };
  const endIfDue = (): void => {
    if (printed.wasEnded || after?.test(printed.out + printed.err) === false) return;
    printed.wasEnded = true;
    if (ending === 'closed output') child.stdout?.destroy();
    else if (typeof ending === 'function') ending(child);
    else if (ending !== undefined) child.kill(ending);
  };
  for (const [key, stream] of [
    ['out', child.stdout],
    ['err', child.stderr],
  ] as const)
    stream?.on('data', (text) => {
      printed[key] += text;
      endIfDue();
    });
  endIfDue();
  // Child processes share stderr, so this also waits until none is left.
  const [code, signal] = await once(child, 'close');
  const files = readdirSync(folder).filter((name) => !(name in inputs));
  const written = Object.fromEntries(files.map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
  return { code, signal, ...printed, written, folder };
}

const announced = /^swarmlab: "web.running >= 1 within 5s" is violated/m;

/**
 * `before`, `during` and `after` are printed before the first violation, when it is found, and in the report.
 * `gateEnding` is the ending that the gate tests.
 */
const commands = [
  {
    line: 'run bad.mjs --html report.html',
    gateEnding: 'closed output',
    before: /The only worker is lost/,
    during: /is violated/,
    after: /bad.mjs, seed 1: 1 cause/,
  },
  {
    line: 'run pair.sh --seeds 1..20 --faults "crash worker1,worker2"',
    gateEnding: 'SIGINT',
    before: undefined,
    during: announced,
    after: /pair.sh: \d+ failed runs?, /,
  },
  {
    line: 'campaign pair.sh --seeds 1..3 --fault-kinds crash --targets workers --processes 2 --verbose --html report.html --junit junit.xml --regressions saved.json',
    gateEnding: 'SIGTERM',
    before: /^pair.sh: /m,
    during: announced,
    after: /^FAILED /m,
  },
  {
    line: `tolerance pair.sh --require 1 --up-to 1 --processes ${cases(1, 2)} --html report.html`,
    gateEnding: 'SIGHUP',
    before: /^pair.sh: /m,
    during: announced,
    after: /^FAILED /m,
  },
  {
    line: 'check stack.yml --html report.html --junit junit.xml',
    gateEnding: 'SIGINT',
    before: /swarmlab.yaml is ignored/,
    during: /unused in swarmlab.yml matches no/,
    after: /^FAILED /m,
  },
];

const endings = ['SIGTERM', 'closed output', 'SIGINT', 'SIGHUP'] as const;

const cells = commands.flatMap((command) =>
  (['before', 'during', 'after'] as const).flatMap((stage) =>
    endings.map((ending) => {
      const name = command.line.split(' ', 2).join(' ');
      return {
        ...command,
        name,
        stage,
        ending,
        inGate: stage === 'during' && ending === command.gateEnding,
      };
    }),
  ),
);

test.each(tierItems(cells, { inGate: ({ inGate }) => inGate }))(
  '$name: $ending $stage the first violation',
  inBothTiers,
  async (cell) => {
    const { line, stage, ending, during, after } = cell;
    const { code, out, err, written, wasEnded } = await ended(line, ending, cell[stage]);
    expect(wasEnded, out + err).toBe(true);
    expect(code).not.toBe(0);
    expect(err).not.toMatch(/internal error|^\s+at .*:\d+/m);
    const { 'report.html': html, 'junit.xml': junit, 'saved.json': saved, ...others } = written;
    expect(others).toEqual({});
    if (html !== undefined) expect(html).toMatch(/<\/html>\s*$/);
    if (junit !== undefined) expect(junit).toMatch(/<\/testsuites?>\s*$/);
    if (!during.test(out + err)) return;
    if (ending !== 'closed output') expect(out + err).toMatch(after);
    expect([html, junit].join()).not.toContain('has not finished');
    if (line.includes('--regressions'))
      expect(JSON.parse(saved ?? '{}').counterexamples).toMatchObject([
        { property: 'web.running >= 1 within 5s' },
      ]);
  },
);

const inLongRun = /^in a long run$/m;
const search = '--seeds 1..2 --fault-kinds crash --targets workers --junit junit.xml --html report.html';
const neverHolds = '--property "managers 99 within 10000h"';
const longAfterCrash = '--property "node worker1 ready within 10000h"';
const noSeeds = /^\{"seeds":0,"passed":0,"failed":\[\],.*"verdict":"not tested"/m;
const interrupted = /interrupted by SIGINT after \d+ .*: the rest is not tested/;

/** `report` is a part of the report so far. */
const longRuns = [
  { line: 'run loops.mjs --seeds 1..3 --json', report: /"seeds":0,.*"failed":\[\],.*"verdict":"not tested"/ },
  { line: 'run loops-later.mjs --seeds 1..3', report: /1 seed: 0 passed, 1 failed/ },
  { line: 'run loops-later.mjs --html report.html', report: /loops-later.mjs, seed 1: 1 cause/ },
  { line: `campaign loops.mjs ${search} --processes 1 --json`, report: noSeeds },
  { line: `campaign loops-in-child.mjs ${search} --processes 2 --json`, report: noSeeds },
  {
    line: `campaign loops-in-report.mjs ${search} --processes 1 --regressions saved.json`,
    report: /^FAILED /m,
  },
  { line: `tolerance good.mjs ${longAfterCrash} --processes 1`, report: interrupted },
  { line: 'tolerance loops-in-child.mjs --processes 2 --html report.html', report: interrupted },
  { line: `check stack.yml ${neverHolds} --junit junit.xml --html report.html`, report: interrupted },
  { line: `self-test ${neverHolds} --processes 1 --junit junit.xml --json`, report: noSeeds },
];

test.each(tierItems(longRuns))(
  '$line: Ctrl-C in the middle of one long run',
  inBothTiers,
  async ({ line, report }) => {
    const nodeFlags = line.includes('10000h') ? ['--require', './busy.cjs'] : [];
    const { code, out, err, written } = await ended(line, 'SIGINT', inLongRun, { nodeFlags });
    expect(code, out + err).toBe(1);
    expect(out + err).toMatch(report);
    expect(out + err).not.toMatch(/internal error|^\s+at .*:\d+/m);
    expect(Object.keys(written)).toEqual(line.match(/\b(?:junit.xml|report.html|saved.json)/g)?.sort() ?? []);
    expect(Object.values(written).join()).not.toContain('has not finished');
  },
);

test('a second Ctrl-C ends a command that cannot stop', async () => {
  // A SIGINT right after the first counts as its copy, so the user keeps pressing.
  const keepPressing = (child: ChildProcess): void => {
    const timer = setInterval(() => child.kill('SIGINT'), 200);
    onTestFinished(() => clearInterval(timer));
  };
  expect(await ended('run deaf.mjs --seeds 1..3', keepPressing, inLongRun)).toMatchObject({
    signal: 'SIGINT',
  });
});

test('the copy of a Ctrl-C that npm forwards is no second Ctrl-C', async () => {
  const { code, written } = await ended(
    'serve --port 0 --managers 1 --workers 0 --save swarm.json',
    'SIGINT',
    /Press Ctrl-C/,
    { nodeFlags: ['--require', './forwards.cjs'] },
  );
  expect([code, Object.keys(written)]).toEqual([0, ['swarm.json']]);
});

test('the processes of a campaign that is killed end their long runs', inFullRun, async () => {
  const { signal, err } = await ended(
    `campaign loops-in-child.mjs ${search} --processes 2`,
    'SIGKILL',
    inLongRun,
  );
  expect([signal, err]).toEqual(['SIGKILL', expect.not.stringContaining('Error')]);
});

test('SIGTERM ends a single run that has not failed at once', async () => {
  const { code, signal } = await ended('run endless.mjs', 'SIGTERM', inLongRun);
  // A shell reports both as 143.
  expect([143, 'SIGTERM']).toContain(code ?? signal);
});

test('a shell writes its plan after SIGTERM', async () => {
  const typeThenEnd = (child: ChildProcess): void => {
    child.stdin?.write('docker node ls\n');
    child.stdout?.once('data', () => child.kill('SIGTERM'));
  };
  const { code, written } = await ended('shell --managers 1 --workers 0 --plan plan.json', typeThenEnd);
  expect([code, written]).toEqual([143, { 'plan.json': expect.stringContaining('docker node ls') }]);
});

describe('a campaign', () => {
  const line = 'campaign pair.sh --seeds 1..3 --fault-kinds crash --targets workers --regressions saved.json';

  test('that is killed has saved the violation that it has announced', async () => {
    const { folder } = await ended(`${line} --processes 1 --bail`, 'SIGKILL', announced);
    const again = await inProcess([...line.split(' '), '--bail', '--json', '--processes', '1'], folder);
    expect(JSON.parse(again.out.split('\n')[0] ?? '')).toMatchObject({
      passed: false,
      run: expect.stringContaining('crash'),
    });
  });

  test('that is stopped after the outage of its report prints the rest, and says what it has cut short', async () => {
    const { code, out, err } = await ended(`${line} --processes 1`, 'SIGTERM', /^ {2}outage /m);
    expect(err).toContain('note: SIGTERM cut the diagnosis short');
    expect([code, out.match(/^ {2}(fault|repeat) |^FAILED /gm)]).toEqual([
      1,
      ['  fault ', '  repeat ', 'FAILED '],
    ]);
  });

  test.each(tierItems(['node.sh', 'pair.sh']))(
    'of %s prints the same report with any number of processes',
    inBothTiers,
    async (file) => {
      const short = `campaign ${file} --seeds 1..3 --fault-kinds crash --targets worker2 --rounds 1 --processes`;
      const { out, folder } = await ended(`${short} 2`, undefined);
      expect(out).toMatch(/^FAILED /m);
      expect((await inProcessWith('fix', 'odds')(`${short} 1`.split(' '), folder)).out).toBe(out);
    },
  );
});

test.each(tierItems(['--help', 'run --help', 'learn']))(
  '%s succeeds quietly if its reader leaves',
  inBothTiers,
  async (line) => {
    expect(await ended(line, 'closed output')).toMatchObject({ code: 0, err: '' });
  },
);

test('a pass that was not delivered does not exit with 0', async () => {
  expect(await ended('run good.mjs --json --quiet', 'closed output')).toMatchObject({ code: 1 });
});

test.each(['run good.mjs --json', '--help'])('%s says that its output cannot be written', async (line) => {
  needs('linux');
  const full = openSync('/dev/full', 'w');
  onTestFinished(() => closeSync(full));
  const { code, err } = await ended(line, undefined, undefined, { stdout: full });
  expect([code, err.match(/standard output cannot be written \(ENOSPC/g)?.length]).toEqual([1, 1]);
});

test('a scenario that ends the process has not passed', async () => {
  expect(await ended('run exits.mjs', undefined)).toMatchObject({
    code: 1,
    err: expect.stringContaining('ended before the verdict'),
  });
});
