// A failed assertion or wait fails the run, unless the script tests its exit status.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { runScript } from '../../support/run-script.ts';
import { runLines } from '../properties/run.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-checks-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
writeFileSync(join(folder, 'last.sh'), 'true\nlab expect managers 2\n');
writeFileSync(join(folder, 'middle.sh'), 'lab expect managers 2\nexit 0\n');

/** `NO` is an assertion that fails, and `YES` one that holds. */
async function run(line: string) {
  const file = join(folder, 'test.sh');
  const text = line.replaceAll('NO', 'lab expect managers 2').replaceAll('YES', 'lab expect managers 1');
  writeFileSync(file, `lab cluster --managers 1 --workers 1\n${text}\necho end\n`);
  const printed = { out: '', err: '' };
  const outcome = await runScript(file, {
    seed: '1',
    out: (text) => (printed.out += text),
    err: (text) => (printed.err += text),
  });
  return { ...outcome, ...printed };
}

const refused = 'lab load worker1:81 --for 2s --max-failed 0';

test.each([
  'NO',
  'NO; YES',
  'NO 2> /dev/null; true; echo $?',
  'true && NO',
  'false || NO',
  'if true; then NO; fi',
  'NO &\nwait',
  'NO & wait $!',
  'NO & wait || true',
  'NO & first=$!; false & wait $first $! || true',
  'NO & sleep 1; false || true',
  '{ NO; true; } & wait $! || true',
  '(NO)',
  '(NO; true) || true',
  'NO | cat',
  'NO | cat || true',
  'NO | false || true',
  'NO | cat; echo $?',
  'f() { NO; }; f',
  'f() { NO; YES; }; f || true',
  'f() { NO; echo done; }; if f; then :; fi',
  'if NO; true; then :; fi',
  'echo "$(NO)" || true',
  'cat <(NO)',
  'ssh worker1 NO',
  "ssh worker1 'NO; true' || true",
  'bash last.sh',
  'bash middle.sh || true',
  'source last.sh; echo end; exit 0',
  'timeout 5 NO',
  'trap \'echo "failed with $? $PIPESTATUS"\' ERR; NO',
  "trap 'echo end; exit 0' EXIT; NO",
  'lab expect',
  'lab expect nonsense',
  refused,
  `${refused} & wait`,
  'lab load worker1:81 --for 2s --max-failed=0',
  'lab load worker1:81 --max-failed many',
  // These never get to their verdict.
  'lab load worker1:81 --for 1h --max-failed 100000 &',
  'lab load worker1:81 --for 1h --max-failed 100000 & sleep 1; kill $!',
])('fails: %s', async (line) => {
  const { exitCode, out, err } = await run(line);
  expect(out).toContain('end\n');
  expect(err).toMatch(/\.sh: line \d: lab (?:expect|load) failed: /);
  expect(exitCode).toBe(1);
});

test.each([
  'YES',
  'YES &',
  'if NO; then :; fi',
  'if false; then :; elif NO; then :; fi',
  'while NO; do :; done',
  'i=3; until lab expect managers $((i -= 1)); do :; done',
  'NO && echo up',
  'NO || true',
  '! NO',
  'NO; echo "status $?"',
  'NO; code=$?',
  'NO; if (( $? )); then :; fi',
  'NO; (echo $?)',
  'true && NO; echo $?',
  'out=$(NO 2>&1) || true',
  'out=$(NO); echo $?',
  'NO & wait $! || true',
  'NO & job=$!; sleep 5; wait $job; echo $?',
  'NO & wait -n || true',
  '(NO) || true',
  'true | NO || true',
  'NO | cat; echo "$PIPESTATUS"',
  `NO; echo "\${PIPESTATUS[@]}"`,
  'set -o pipefail; NO | cat || true',
  'f() { NO; }; f || true',
  'f() { NO; return; }; f; echo $?',
  'f() { NO; NO; }; ! f',
  'check() { echo "status $?"; }; NO; check',
  "trap 'true' ERR; NO; echo $?",
  'ssh worker1 NO || true',
  'bash last.sh || true',
  'bash -e middle.sh; echo $?',
  'timeout 5 NO || true',
  'echo 2 | xargs lab expect managers || true',
  "lab wait until 'NO || YES'",
  `${refused} || true`,
  'lab load worker1:81 --for 2s',
  'lab load worker1:81 --for 1h --max-failed 100000 & sleep 1; kill -INT $!; wait',
])('passes: %s', async (line) => {
  const { exitCode, out, err } = await run(line);
  expect(out).toContain('end\n');
  expect(err).not.toContain(' failed: ');
  expect(exitCode).toBe(0);
});

test.each([
  ['sleep 1\nNO', 'test.sh: line 3'],
  ['f() {\nNO\n}\nf', 'test.sh: line 3'],
  ["true\nssh worker1 'true; NO'", 'test.sh: line 3'],
  ["true\nbash -c 'NO'", 'test.sh: line 3'],
  ['bash last.sh', 'last.sh: line 2'],
])('the failure has its place: %j', async (line, place) => {
  expect((await run(line)).err).toMatch(
    new RegExp(`${place}: lab expect failed: at 00:0\\d\\.\\d+: expected managers 2, but 1 manager runs\n$`),
  );
});

test("the script's own exit code is kept", async () => {
  expect((await run('NO; exit 3')).exitCode).toBe(3);
});

describe.each(["lab wait --timeout 2s until 'false'", 'lab wait --timeout 2s managers 2'])('%s', (wait) => {
  test.each([
    'WAIT',
    'WAIT || true; WAIT',
    'f() { WAIT; echo done; }; f || true',
    '(WAIT)',
    'WAIT | cat || true',
    'WAIT & wait',
  ])('fails: %s', async (line) => {
    const { exitCode, out, err } = await run(line.replaceAll('WAIT', wait));
    expect(out).toContain('end\n');
    expect(err).toMatch(/test\.sh: line 2: lab wait failed: .*append "\|\| true"/);
    expect(exitCode).toBe(1);
  });

  test.each([
    'WAIT || true',
    'if WAIT; then :; fi',
    '! WAIT',
    'WAIT; echo $?',
    'f() { WAIT; }; f || true',
    '(WAIT) || true',
    'set -o pipefail; WAIT | cat || true',
    'WAIT & wait $! || true',
  ])('passes: %s', async (line) => {
    expect(await run(line.replaceAll('WAIT', wait))).toMatchObject({ exitCode: 0, handledFailures: 1 });
  });
});

test('a wait in the background fails nothing if the script ends first', async () => {
  expect((await run("lab wait until 'false' &")).exitCode).toBe(0);
});

test('the lines of a plan follow the same rule, also after a fault', async () => {
  const { checks } = await runLines(
    [
      ['5s', 'lab expect managers 2 || true; lab expect managers 3'],
      ['6s', 'echo $?; lab crash worker1'],
      ['7s', refused],
    ],
    { managers: 1, workers: 1 },
  );
  expect(checks.failed).toMatchObject([
    { command: 'lab load', verdict: 'violated', message: expect.stringContaining('at most 0 may fail') },
  ]);
  expect(checks.failed[0]?.at).toBeGreaterThan(9_000_000);
});
