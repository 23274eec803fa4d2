// What a comparison with the real tools cannot show: refusals, streaming, virtual time and limits.

import { expect, test } from 'vitest';
import { planOf } from '../../../../src/apps/testing/generators.ts';
import { Tools } from '../../../../src/lab/bash/tools/tools.ts';
import { Session } from '../../../../src/lab/session/session.ts';
import { Terminals } from '../../../../src/lab/shell/terminals.ts';
import { holds } from '../../../../src/testing.ts';
import { runWith } from '../../shell/run.ts';

const run = (script: string) => runWith(`lab cluster --managers 1 --workers 0 > /dev/null\n${script}`);

test('every tool rejects an unknown option by name', async () => {
  // `expr` has no options.
  const names = [
    ...new Tools().programs.map(([name]) => name),
    'cat',
    'head',
    'ls',
    'tee',
    'xargs',
    'env',
  ].filter((name) => name !== 'expr');
  const { all } = await run(
    names
      .map((name) => `${name} --no-such-option x && echo passed`)
      .concat('true')
      .join('\n'),
  );
  expect(all.trimEnd().split('\n')).toEqual(
    names.map((name) =>
      expect.stringMatching(`^${name}: .*'--no-such-option' is not supported in swarmlab$`),
    ),
  );
});

test.each([
  ['tail -nf', "tail: invalid number of lines: 'f'"],
  ['tail -qf f', "tail: option '-f' is not supported"],
  ['grep a --color=always', "'--color=always' is not supported"],
  ['grep -e', "option '-e' requires an argument"],
  ['sort --unique=1', "option '--unique' doesn't allow an argument"],
  ["grep -P 'a++'", 'invalid or unsupported regular expression'],
  ['dd seek=1', "operand 'seek=1' is not supported"],
  ['read -t 0', 'read: -t 0 is not supported'],
  ['mapfile -C f', "option '-C' is not supported"],
  ["printf '%999999999s'", "size of '%999999999s' is not supported"],
  ['sed e', "command 'e' is not supported"],
  ["awk 'BEGIN { print log(2) }'", "'log' is not supported"],
  ["awk 'BEGIN { FPAT = 1 }'", "'FPAT' is not supported"],
  ['jq -n gamma', 'gamma/0 is not defined, or is not supported'],
  ['TZ=Asia/Shanghai date', "time zone 'Asia/Shanghai' is not supported"],
  ["awk 'function f() { f() } BEGIN { f() }'", 'more than 200 nested function calls'],
])('%s fails with a reason', async (line, message) => {
  const { all, exitCode } = await run(line);
  expect(all).toContain(message);
  expect(exitCode).not.toBe(0);
});

test.each([
  'grep -m1 2',
  "sed -n '/2/{p;q}'",
  "awk '$1 == 2 { print; exit }'",
  'jq "select(. == 2)" | head -1',
  'tail -n +2 | cut -c1 | tr a b | uniq | xargs -n1 | head -1',
])('%s handles lines as they arrive', async (filter) => {
  const { out } = await run(
    `start=$EPOCHSECONDS; for i in 1 2 3 4; do echo $i; sleep 10; done | ${filter} | { read n; echo $n at $((EPOCHSECONDS - start)); }`,
  );
  expect(out).toBe('2 at 10\n');
});

test('a reader that exits early does not fail a docker command that prints at once', async () => {
  const { out } = await run(
    `set -o pipefail; docker info | grep -q 'Swarm: active' && docker node ls | grep -q ID && echo ok`,
  );
  expect(out).toBe('ok\n');
});

test('`yes` answers the questions of docker, and other input is left for the loop', async () => {
  const { out } =
    await run(`yes n | docker network rm ingress > /dev/null; docker network ls -qf name=ingress | wc -l
    yes | docker network rm ingress > /dev/null; echo $?; docker network ls -qf name=ingress | wc -l
    for name in a b; do docker network create -d overlay $name > /dev/null; done
    printf 'a\\nb\\n' | while read name; do docker network rm $name; done`);
  expect(out).toBe('1\n0\n0\na\nb\n');
});

test.each([
  'cat /dev/zero > /dev/null',
  'cat /dev/urandom',
  'wc -c < /dev/zero',
  'read -r line < /dev/zero',
  'cat /dev/zero | sed p',
  'cp /dev/urandom f',
  'docker secret create key /dev/urandom',
])('%s ends the script with one sentence', async (line) => {
  const { all, exitCode } = await run(`${line}\necho continued`);
  expect(all).toMatch(
    /^.*stopped: \/dev\/\w+ never ends, and at most 64 MiB can be read from it; .*head -c.*\n$/,
  );
  expect(exitCode).not.toBe(0);
});

test('`read -t` waits in virtual time', async () => {
  const { out } = await run(`start=$EPOCHSECONDS
    { sleep 10; echo late; } | { for limit in 3 60; do read -t $limit word; echo $? $word $((EPOCHSECONDS - start)); done; }
    echo $((EPOCHSECONDS - start))`);
  expect(out).toBe('142 3\n0 late 10\n10\n');
});

test('every clock is virtual', async () => {
  const { out } = await run(`readAll() {
      touch f; date +%s; date -d now +%s; stat -c %Y f; jq -n 'now | floor'; awk 'BEGIN { print systime(); print strftime("%s") }'
    }
    echo $EPOCHSECONDS; readAll; sleep 1000; readAll`);
  const [start = 0, ...times] = out.trimEnd().split('\n').map(Number);
  expect(times).toEqual([...Array(6).fill(start), ...Array(6).fill(start + 1_000)]);
});

test('random values depend on the seed alone', async () => {
  const script = "awk 'BEGIN { srand(); print rand(), rand() }'; seq 20 | sort -R";
  const [first, second] = [await run(script), await run(script)];
  expect(first.out).toMatch(/^0\.\d+ 0\.\d+\n/);
  expect(second).toEqual(first);
});

test('concurrent runs have the digests of sequential ones, and never replace a global', async () => {
  const globals = () => [Date, Date.now, Math.random];
  const before = globals();
  const scripts = [1, 2].map(
    (count) =>
      `seq ${count} | awk '{ print rand() }' | grep . | xargs -I{} docker node update --label-add r={} manager1`,
  );
  const sequential = [];
  for (const script of scripts) sequential.push((await run(script)).digest);
  const plans = ['1', '2'].map((seed) =>
    holds('all converged')(planOf({ managers: 1, workers: 0 }, seed, ['docker node ls | grep Ready'])),
  );
  const running = scripts.map(run);
  // Looks between the steps of the runs, as the caller's own promises would.
  for (let step = 0; step < 200; step++) expect(await Promise.resolve().then(globals)).toEqual(before);
  expect((await Promise.all(running)).map(({ digest }) => digest)).toEqual(sequential);
  await Promise.all(plans);
  expect(globals()).toEqual(before);
});

/** Types lines at a terminal. @param onPrint sees what commands print */
async function type(lines: readonly string[], onPrint = (_text: string) => {}): Promise<string> {
  const session = new Session({ seed: '1', cluster: { managers: 1 }, fresh: false });
  let shown = '';
  const print = (_machine: string, text: string, isTyped: boolean): void => {
    if (isTyped) return;
    onPrint(text);
    shown += text;
  };
  const terminals = new Terminals({ session, print });
  terminals.type('manager1', lines.join('\n'));
  await terminals.advance(session.swarm.world.now, () => true);
  return shown;
}

test('a program that throws fails only its own command', async () => {
  const shown = await type(['seq 1; echo $?', 'seq 2 2'], (text) => {
    if (text === '1\n') throw new ReferenceError('Buffer is not defined');
  });
  expect(shown).toBe('seq: internal error, which is a bug in swarmlab: Buffer is not defined\n70\n2\n');
});

test.each([
  "awk 'BEGIN { while (1); }'",
  "echo | sed ':a;ba'",
  "jq -n 'def f: f; f'",
  "jq -n 'last(repeat(1))'",
])('%s is stopped, and the terminal still works', async (line) => {
  expect(await type([line, 'echo next'])).toMatch(/(?:stopped|out of memory|recursion deeper).*\n+next\n$/);
});
