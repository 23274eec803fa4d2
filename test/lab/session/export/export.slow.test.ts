// An exported script gives the digest of its plan for any text and any bytes.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterAll, describe, expect, test } from 'vitest';
import { embeddedPlan } from '../../../../src/lab/session/export/embedded.ts';
import { scriptText } from '../../../../src/lab/session/export/script-text.ts';
import type { Plan, PlanLine } from '../../../../src/lab/session/plan/plan.ts';
import { readPlan } from '../../../../src/lab/session/plan/read.ts';
import type { ClusterRequest } from '../../../../src/lab/setup/cluster.ts';
import { bytesOfText } from '../../../../src/simulation/model/encoding/bytes.ts';
import { mirrorFolder } from '../../../../src/tools/io/folder.ts';
import type { ScriptOutcome } from '../../../../src/tools/run/session-run.ts';
import { writePlan } from '../../../../src/tools/run/write-plan.ts';
import { runPlan, runScript, type ScriptOptions } from '../../../support/run-script.ts';
import { caseCount, inBothTiers } from '../../../support/tiers.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-export-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function capture(run: (options: ScriptOptions) => Promise<ScriptOutcome>, seed = '1') {
  const plans: Plan[] = [];
  let out = '';
  const print = (text: string): void => {
    out += text;
  };
  const outcome = await run({ seed, out: print, err: print, onPlan: (plan) => plans.push(plan) });
  const [plan] = plans;
  if (plan === undefined) throw new Error(`no plan was recorded: ${out}`);
  return { ...outcome, plan, out };
}

const play = (plan: Plan) =>
  capture((options) => runPlan(plan, { ...options, fill: mirrorFolder(folder) }), plan.seed);

function playScript(text: string) {
  const file = join(folder, 'script.sh');
  writeFileSync(file, text);
  return capture((options) => runScript(file, options));
}

const small: ClusterRequest = { managers: 1, workers: 1 };

/** A string is a line at the first machine, one second after the line before it. */
function planOf(lines: readonly (string | PlanLine)[], more: Partial<Plan> = {}): Plan {
  const timed = lines.map((line, i) => (typeof line === 'string' ? { at: `${3 + i}s`, type: line } : line));
  return { swarmlab: 'plan', version: 1, seed: '1', cluster: small, lines: timed, ...more };
}

/** Does what `swarmlab run plan.json --plan out.sh; swarmlab run out.sh` does, and compares the two runs. */
async function exported(plan: Plan) {
  const first = await play(plan);
  const script = scriptText(first.plan);
  const again = await playScript(script);
  expect([again.digest, again.time, again.seed], script).toEqual([first.digest, first.time, first.seed]);
  return { ...again, script, isEmbedded: embeddedPlan(script) !== undefined };
}

const create = 'docker service create -d --name web nginx';
const crash = 'lab crash worker1';

describe('stays a script of ordinary commands', () => {
  test('with a comma in a label', async () => {
    const cluster = { ...small, nodes: { worker1: { labels: { roles: 'db,cache' } } } };
    const inspect = "docker node inspect -f '{{.Spec.Labels}}' worker1";
    expect(await exported(planOf(['docker node ls -q | wc -l', inspect], { cluster }))).toMatchObject({
      out: '2\nmap[roles:db,cache]\n',
      isEmbedded: false,
    });
  });

  test('with typed text that contains the delimiter', async () => {
    expect(
      await exported(planOf(['cat > a.txt', 'END', 'echo this is text', '^D', 'wc -l < a.txt'])),
    ).toMatchObject({
      out: '2\n',
      isEmbedded: false,
    });
  });

  test.each<[string, readonly (string | PlanLine)[], Partial<Plan>?]>([
    ['a comment before Ctrl-C', ['sleep 100 # wait a while', '^C']],
    ['a here-document before Ctrl-C', ["sleep 100 <<'END'\ntext\nEND", '^C', crash]],
    ['Ctrl-C during a docker command', ['docker service create --name web nosuch:1', '^C', crash]],
    [
      'Ctrl-C during a request that hangs',
      ['lab pause manager1', 'docker node ls', '^C', 'lab repair', create],
    ],
    ['a command that outlasts the plan', ['sleep 1; docker events'], { until: '9s' }],
    ['a cancelled timer at the end', [{ at: '8s', type: 'curl -s worker1:80' }], { until: '9s' }],
    ['a command at the last moment', ['lab node add spare'], { until: '3s' }],
    ['a logout at the end', [create, 'cat /etc/hostname', '^D']],
    [
      'lines at another machine',
      [create, { at: '3.5s', on: 'worker1', type: 'cat <<LINES\nx\nLINES\ndocker ps' }],
    ],
  ])('with %s', async (_, lines, more) => {
    expect(await exported(planOf(lines, more))).toMatchObject({ exitCode: 0, isEmbedded: false });
  });
});

test.each<[string, readonly (string | PlanLine)[]]>([
  ['exit', ['x=worker1', 'exit 3', 'lab crash $x', create]],
  ['set -e', ['set -e', 'true', crash]],
  ['a syntax error', ['fi', crash]],
  ['an unfinished line', [create, "echo 'open"]],
  ['a line that a program reads', ['read name', 'worker1', 'lab crash $name']],
  ['a confirmation', ['docker network prune', 'y', crash]],
  ['a job before Ctrl-C', ['sleep 5 & sleep 100', '^C', crash]],
  ['a line at a crashed machine', [crash, { at: '5s', on: 'worker1', type: 'lab restart worker1' }]],
  ['bytes that are not text', ["echo 'a\rb\0\udcff' | docker config create c -"]],
])('embeds a plan with %s', async (_, lines) => {
  expect(await exported(planOf(lines))).toMatchObject({ exitCode: 0, isEmbedded: true });
});

test('a plan that was never run, whose lines wait for their turn', async () => {
  // The docker command ends in the microsecond of a Raft tick.
  const plan = planOf(['docker node ls', crash, 'sleep 1'].map((type) => ({ at: '3s', type })));
  expect((await playScript(scriptText(plan))).digest).toBe((await play(plan)).digest);
});

test('a failed expectation fails the script as it fails the plan', async () => {
  const plan = planOf(['lab expect --not leader', crash]);
  expect((await play(plan)).exitCode).toBe(1);
  expect(await exported(plan)).toMatchObject({ exitCode: 1, isEmbedded: false });
});

test('a terminal waits for the end of real here-documents only', async () => {
  const { out } = await play(planOf(['echo $((1<<2)) "a <<b"', "cat <<'A-B'", '\tA-B', 'A-B']));
  expect(out).toMatch(/\n4 a <<b\n.*\n> A-B\n\tA-B\n$/s);
});

const hostileText = fc
  .array(
    fc.constantFrom(
      ...' ,=:"\'\\$`#&|;(){}<%-\n\r\t\0aé😀\u2028\ufeff',
      '\udcff',
      '\nEND\n',
      '\n^C\n',
      '\n^D\n',
      '<<X',
      '\n\tEND\n',
    ),
    {
      maxLength: 5,
    },
  )
  .map((pieces) => pieces.join(''));

test('any cluster', inBothTiers, async () => {
  const pairs = fc.dictionary(fc.oneof(fc.constant('zone'), hostileText), hostileText, { maxKeys: 2 });
  const machine = fc.record(
    {
      labels: pairs,
      engineLabels: pairs,
      cpus: fc.constantFrom(0.5, 2, 2_000),
      generic: fc.constantFrom('gpu=2', 'fpga=x,fpga=y'),
      csi: fc.constantFrom({ disks: 'zone=a' }, { 'disks:1': 'zone=a,rack=1' }),
      availability: fc.constant('drain' as const),
    },
    { requiredKeys: [] },
  );
  await fc.assert(
    fc.asyncProperty(machine, hostileText, fc.boolean(), async (worker1, seed, preVote) => {
      const cluster = { ...small, preVote, nodes: { worker1 } };
      await exported(planOf(['docker node inspect worker1'], { cluster, seed: `s${seed}` }));
    }),
    { numRuns: caseCount(10, 50) },
  );
});

test('any lines', inBothTiers, async () => {
  const command = fc.constantFrom(
    ...[
      create,
      crash,
      'lab restart worker1',
      'lab pause manager1',
      'lab repair',
      'docker node ls',
      'docker events',
    ],
    ...[
      'sleep 2',
      'sleep 5 &',
      'wait',
      'x=2',
      'docker service scale -d web=$x',
      'watch docker ps',
      'cat > f',
    ],
    ...['docker config create c f', 'lab wait converged', 'false', 'exit', '^C', '^C', '^D'],
  );
  const type = fc.oneof(
    { arbitrary: command, weight: 8 },
    {
      arbitrary: fc
        .tuple(command, fc.constantFrom('; ', ' # ', ' && ', ' | ', '\n'), command)
        .map((each) => each.join('')),
      weight: 2,
    },
    { arbitrary: fc.tuple(command, hostileText).map((each) => each.join(' ')), weight: 1 },
  );
  const line = fc.record({
    at: fc.constantFrom('3s', '3.02s', '4s', '4.5s', '6s', '8s'),
    on: fc.constantFrom('manager1', 'manager1', 'manager1', 'worker1'),
    type,
  });
  await fc.assert(
    fc.asyncProperty(fc.array(line, { minLength: 2, maxLength: 5 }), async (lines) => {
      await exported(planOf(lines, { until: '10s' }));
    }),
    { numRuns: caseCount(30, 120) },
  );
});

test('a plan recorded from a script keeps the bytes of input, files and arguments', inBothTiers, async () => {
  const texts = [
    'a\r\nb\udcff',
    'a\n^C\n^D\n\tEND\nEND\n',
    'x <<Y\n|',
    ...fc.sample(hostileText, { numRuns: 10 }),
  ];
  const contents = texts.map((text) => Buffer.from(bytesOfText(`.${text}`)));
  const commands = contents.map((bytes, i) => {
    const print = `printf '${[...bytes].map((byte) => `\\x${byte.toString(16).padStart(2, '0')}`).join('')}'`;
    return `${print} | docker config create in${i} -; ${print} > f${i}; docker config create -l "a=$(${print})" file${i} f${i}`;
  });
  const inspect = "docker config inspect -f '{{json .Spec}}' $(docker config ls -q) | sort";
  const first = await playScript(
    `lab cluster --managers 1 --workers 0\n{\n${commands.join('\n')}\n} > /dev/null\n${inspect}`,
  );
  const specs = (out: string) => out.match(/^\{"Name":.*$/gm);
  for (const bytes of contents) expect(first.out).toContain(`"Data":"${bytes.toString('base64')}"`);
  const { until = '', ...open } = first.plan;
  const plan = { ...open, lines: [...open.lines, { at: until, type: inspect }] };
  const written = async (name: string) => {
    await writePlan(join(folder, name), plan);
    return readFileSync(join(folder, name), 'utf8');
  };
  const [json, script] = [
    await play(readPlan(await written('out.json'))),
    await playScript(await written('out.sh')),
  ];
  expect([specs(json.out), specs(script.out)]).toEqual([specs(first.out), specs(first.out)]);
  expect(script.digest).toBe(json.digest);
});
