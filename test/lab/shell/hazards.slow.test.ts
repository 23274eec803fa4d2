// Input that would exhaust time or memory ends with a result or a clear error, within 512 MB and 20 CPU
// seconds.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { cli } from '../../support/built.ts';
import { needs } from '../../support/installed.ts';
import { inBothTiers, inFullRun, tierItems } from '../../support/tiers.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'swarmlab-hazards-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Runs a file. The folder and the summary are removed from its error output. */
function run(name: string, text: string) {
  needs('posix');
  const file = join(folder, name);
  writeFileSync(file, text);
  const args = ['-c', 'ulimit -t 20; exec "$@"', 'bash', process.execPath, '--max-old-space-size=512'];
  const { stdout, stderr, status } = spawnSync('bash', [...args, cli, 'run', file, '--quiet'], {
    cwd: root,
    encoding: 'utf8',
  });
  const [said = '', summary] = stderr
    .replaceAll(`${folder}/`, '')
    .split(/^(?=hazard\.sh: (?:passed|FAILED))/m);
  return { stdout, said, summary, status };
}

const stacks = `
for i in {0..11}; do
  echo "x-a$i: &a$i [$(for j in {1..9}; do ((i)) && printf '*a%d, ' $((i - 1)) || printf 'x, '; done)]"
done > bomb.yml
printf '[%.0s' {1..20000} > nested.yml
{ printf 'services:\\n  w:\\n    image: nginx\\n    environment:\\n'; seq 100000 | sed 's/.*/      V&: "&"/'; } > large.yml
for file in bomb nested large; do docker stack config -c $file.yml | grep -c 'V[0-9]' >&2 || true; done
`;

test('stack files with nested aliases, 20,000 nested lists, or 100,000 variables', inFullRun, () => {
  expect(run('hazard.sh', stacks)).toMatchObject({
    said: 'yaml: document contains excessive aliasing\n0\nyaml: exceeded max depth of 200\n0\n100000\n',
    status: 0,
  });
});

const withoutRest = 'stopped: the script is in a busy loop; a loop that waits needs `sleep 1` or `lab wait`';

test.each<[string, string]>(
  tierItems<[string, string]>(
    [
      ['while true; do :; done', `line 2: ${withoutRest}`],
      ['for ((;;)); do\n  ((i++))\ndone', `line 3: ${withoutRest}`],
      ['while sleep 0; do true; done', `line 2: ${withoutRest}`],
      [
        'until docker service ls | grep -q web; do sleep 10; done',
        'line 2: stopped: the script has polled an unchanged swarm for an hour; give the loop a limit, such as `timeout 10m`',
      ],
      ['f() { f; }; f', 'line 2: f: maximum function nesting level exceeded (2000)'],
      ['f() { x=$(f); }; f', 'line 2: stopped: shells are nested 2000 deep'],
      ['f() { f | f & }; f; wait', 'line 2: stopped: 4000 processes are running at the same time'],
      ['x=text; while :; do x=$x$x; done', 'line 2: stopped: x grows beyond 64 MiB'],
      ['echo {1..1000000000}', 'line 2: brace expansion: failed to allocate memory for 1000000000 elements'],
    ],
    { inGate: (_, i) => i === 6 },
  ),
)('a script with %s', inBothTiers, (script, complaint) => {
  const { said, status } = run('hazard.sh', `# What comes first.\n${script}\n`);
  expect(said).toBe(`hazard.sh: ${complaint}\n`);
  expect(status).toBe(1);
});

test.each(
  tierItems(
    [
      [
        'while (true) {}',
        '7:5: at 00:03.005, with seed 1: stopped: the scenario keeps computing while no virtual time passes',
      ],
      [
        "while (lab.leader() !== 'worker1') {}",
        '7:16: at 00:03.005: the script has queried the lab 200000 times without advancing virtual time: wait with lab.until, lab.untilLeader or lab.wait',
      ],
    ],
    { inGate: (_, i) => i === 1 },
  ),
)('a scenario with %s', inBothTiers, (loop, complaint) => {
  const text = `interface Any { [name: string]: any }
export default {
  title: 'Endless',
  cluster: { managers: 1 },
  script(lab: Any) {
    lab.wait('1s');
    ${loop}
  },
};
`;
  const { said, status } = run('hazard.ts', text);
  expect(said).toBe(`hazard.ts:${complaint}\n`);
  expect(status).toBe(1);
});
