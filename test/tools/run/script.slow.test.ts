// The script runner: bash semantics, virtual time, and isolation from the host.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { fileKindOf } from '../../../src/tools/io/file-kind.ts';
import { runWith } from '../../lab/shell/run.ts';
import { runScript } from '../../support/run-script.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-scripts-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

let count = 0;

async function run(script: string, seed = '1') {
  count += 1;
  const file = join(folder, `script${count}.sh`);
  writeFileSync(file, script);
  let out = '';
  let err = '';
  const outcome = await runScript(file, {
    seed,
    out: (text) => {
      out += text;
    },
    err: (text) => {
      err += text;
    },
  });
  return { ...outcome, out, err };
}

describe('bash', () => {
  test('pipes, loops, substitutions, here-documents, functions and jq work', async () => {
    const { out, exitCode } = await run(`
      set -euo pipefail
      for node in $(docker node ls -q -f role=manager); do
        docker node inspect -f '{{.Description.Hostname}}' "$node"
      done | sort -r | head -n 2
      count() { docker node ls -q | wc -l | tr -d ' '; }
      echo "$(count) nodes"
      cat <<EOF | tr a-z A-Z
        six: $(count)
EOF
      docker node ls --format json | jq -r 'select(.ManagerStatus == "Leader") | .Hostname'
    `);
    expect(exitCode).toBe(0);
    expect(out.split('\n').map((line) => line.trim())).toEqual([
      'manager3',
      'manager2',
      '6 nodes',
      'SIX: 6',
      'manager1',
      '',
    ]);
  });

  test.each([
    'docker node inspect -f "{{.Description.Hostname}}" $(docker node ls -q -f name=worker1)',
    'docker node inspect -f "{{.Description.Hostname}}" "`docker node ls -q -f name=worker1`"',
    `docker node inspect -f "{{.Description.Hostname}}" \${nothing:-$(docker node ls -q -f name=worker1)}`,
  ])('the output of a nested command reaches the outer one: %s', async (line) => {
    const { out } = await run(`${line}\n`);
    expect(out).toBe('worker1\n');
    const { out: made } = await run('docker config create c - < <(docker node ls -q)\n');
    expect(made).toMatch(/^[a-z0-9]{25}\n$/);
  });

  test('set -e ends a script with the status of the failed command', async () => {
    const { out, err, exitCode } = await run('set -e\necho before\ndocker node inspect nope\necho after\n');
    expect(out).toBe('before\n[]\n');
    expect(err).toBe('Error response from daemon: node nope not found\n');
    expect(exitCode).toBe(1);
  });

  test('exit sets the exit code, and a syntax error is reported as bash does', async () => {
    expect((await run('exit 7')).exitCode).toBe(7);
    const { err, exitCode } = await run('echo "never closed\n');
    expect(exitCode).toBe(2);
    expect(err).toContain('unexpected EOF while looking for matching `"\'');
  });

  test('output keeps the order of the commands, across both streams', async () => {
    const said: string[] = [];
    const file = join(folder, 'order.sh');
    writeFileSync(file, 'echo one\ndocker node inspect nope >/dev/null\necho two\n');
    const say = (text: string): void => {
      if (text !== '') said.push(text);
    };
    await runScript(file, { seed: '1', out: say, err: say });
    expect(said).toEqual(['one\n', 'Error response from daemon: node nope not found\n', 'two\n']);
  });
});

describe('virtual time', () => {
  test('sleep advances it, and date prints it', async () => {
    const { out, time } = await run(`
      date +%FT%T
      sleep 90
      date +%FT%T
      date -d '1 minute ago' +%T
      sleep 0.5s 1m
      date +%s
    `);
    expect(out).toBe('2026-01-01T00:00:03\n2026-01-01T00:01:33\n00:00:33\n1767225753\n');
    expect(time).toBeGreaterThan(150_000_000);
  });

  test('timeout ends what takes longer, by virtual time', async () => {
    const { out, time } = await run(`
      timeout 5s sleep 1000; echo "code $?"
      timeout 10s bash -c 'while true; do sleep 1; done'; echo "code $?"
      timeout 5s sleep 1; echo "code $?"
    `);
    expect(out).toBe('code 124\ncode 124\ncode 0\n');
    expect(time).toBeLessThan(25_000_000);
  });

  test('what a command printed before its timeout is not lost, alone or captured', async () => {
    const { out, err } = await run(`
      lab image web:1 --log hello
      docker service create -d --name web web:1 > /dev/null
      lab wait converged web
      timeout 5s docker service logs -f web | cut -d '|' -f 2; echo "code $?"
      said=$(timeout 5s docker service logs -f --raw web); echo "$said"
      timeout 5s docker service logs -f --raw web
    `);
    expect(out).toBe(' hello\ncode 0\nhello\nhello\n');
    expect(err).not.toContain('aborted');
  });

  test('a script that waits forever is stopped with a one-line message', async () => {
    const { err, exitCode } = await run(
      'lab cluster --managers 1 --workers 0\nwhile true; do sleep 1h; done',
    );
    expect(exitCode).toBe(1);
    expect(err).toMatch(
      /: at 24:00:00\.000: stopped: the script has reached the limit of 24 hours of virtual time\n$/,
    );
  });

  test('the same seed gives the same output and digest, and another seed a different run', async () => {
    const script = 'lab crash manager1\nlab wait leader\nlab status\ndate +%s%N\n';
    const [first, again, other] = [await run(script), await run(script), await run(script, '2')];
    expect(again).toEqual(first);
    expect(other.digest).not.toBe(first.digest);
  });

  test('random numbers come from the seed, and clocks from the world', async () => {
    const script =
      'echo $RANDOM $SRANDOM; sleep 5; echo $SECONDS $EPOCHSECONDS; awk "BEGIN { print rand() }"; mktemp\n';
    const [first, again, other] = [await run(script), await run(script), await run(script, '2')];
    expect(again.out).toBe(first.out);
    expect(first.out).toMatch(/^\d+ \d+\n5 1767225608\n0\.\d+\n\/tmp\/tmp\.\w{10}\n$/);
    expect(other.out.split('\n')[0]).not.toBe(first.out.split('\n')[0]);
  });
});

describe('machines', () => {
  test('ssh runs a shell on the machine, and fails if it is unreachable', async () => {
    const { out, err } = await run(`
      ssh worker1 hostname
      ssh root@manager2 'docker info --format "{{.Name}}"; echo $(hostname)'
      lab crash worker1
      ssh worker1 hostname || echo "code $?"
      ssh nowhere true || echo "code $?"
    `);
    expect(out).toBe('worker1\nmanager2\nmanager2\ncode 255\ncode 255\n');
    expect(err).toContain('ssh: connect to host worker1 port 22: No route to host\n');
    expect(err).toContain('ssh: Could not resolve hostname nowhere: Name or service not known\n');
  });

  test('ssh without a command runs its stdin, and reports an empty one', async () => {
    const { out, err } = await run('ssh worker2 <<E\nhostname\nE\nssh worker2 || echo "code $?"\n');
    expect(out).toBe('worker2\ncode 255\n');
    expect(err).toContain('ssh: a command is required here: ssh worker2 COMMAND\n');
  });

  test('contexts and DOCKER_HOST choose the engine', async () => {
    const { out } = await run(`
      docker --context worker2 info --format '{{.Name}}'
      DOCKER_HOST=tcp://127.0.0.1:2375/manager3 docker info --format '{{.Name}}'
      DOCKER_CONTEXT=manager2 docker info --format '{{.Name}}'
      docker -H ssh://worker3 info --format '{{.Name}}'
    `);
    expect(out).toBe('worker2\nmanager3\nmanager2\nworker3\n');
  });
});

describe('files', () => {
  test('a script reads its folder, writes only to memory, and reaches nothing else', async () => {
    writeFileSync(join(folder, 'greeting.txt'), 'hello\n');
    const { out, exitCode } = await run(`
      cat greeting.txt
      echo changed > greeting.txt; cat greeting.txt
      docker config create greeting greeting.txt > /dev/null && docker config ls --format '{{.Name}}'
      cat /etc/passwd ${folder}/greeting.txt 2> /dev/null || echo unreachable
    `);
    expect(out).toBe('hello\nchanged\ngreeting\nunreachable\n');
    expect(exitCode).toBe(0);
    const again = await run('cat greeting.txt');
    expect(again.out).toBe('hello\n');
  });

  test('a script continues on the first machine of an imported swarm, whatever its name', async () => {
    const { out } = await run(`
      echo 'a real one' > note
      (docker node inspect $(docker node ls -q) | sed 's/"manager1"/"alpha.example"/') > swarm.json
      lab cluster --from swarm.json
      cat note; hostname
      docker node ls -f role=manager --format '{{.Hostname}} {{.ManagerStatus}}' | head -1
    `);
    expect(out).toBe('a real one\nalpha.example\nalpha.example Leader\n');
  });

  test('a world can be saved, replaced and loaded again', async () => {
    const { out } = await run(`
      lab fork before
      lab crash worker1
      lab wait node worker1 down
      docker node ls -f name=worker1 --format '{{.Status}}'
      lab load-world before
      docker node ls -f name=worker1 --format '{{.Status}}'
      lab save world.json
      lab crash worker1
      lab load-world world.json
      lab wait 20s
      docker node ls -f name=worker1 --format '{{.Status}}'
      lab load-world nowhere || echo "code $?"
      echo '{}' > bad.json
      lab load-world bad.json || echo "code $?"
    `);
    expect(out).toBe('Down\nReady\nReady\ncode 1\ncode 1\n');
  });
});

test.each([
  ['with a mark', (text: string) => Buffer.from(`\ufeff${text}`)],
  ['in UTF-16', (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le')],
  ['with the line ends of Windows', (text: string) => Buffer.from(text.replaceAll('\n', '\r\n'))],
  ['with the line ends of old Macs', (text: string) => Buffer.from(text.replaceAll('\n', '\r'))],
])('a script %s runs as any other', async (_how, save) => {
  const file = join(folder, 'saved.sh');
  writeFileSync(file, save('x=Grüße\nfor i in 1 2; do\n  echo "$x $i"\ndone\n'));
  let out = '';
  const print = (text: string): void => {
    out += text;
  };
  await runScript(file, { seed: '1', out: print, err: print });
  expect(out).toBe('Grüße 1\nGrüße 2\n');
});

test('a missing file is a one-line error', async () => {
  await expect(
    runScript(join(folder, 'none.sh'), { seed: '1', out: () => {}, err: () => {} }),
  ).rejects.toThrow('none.sh: there is no such file');
});

test('lab wait until runs any shell line, and returns at the moment it succeeds', async () => {
  const { out, err, exitCode } = await run(`
    runs() { docker service ls --format '{{.Replicas}}'; }
    docker service create -d --name web --replicas 2 -p 8080:80 nginx > /dev/null
    lab wait until 'test "$(runs)" = 2/2 && docker service ps web | grep -q Running' && runs
    lab wait until 'curl -sf localhost:8080' && echo answered
    (sleep 7; touch done) & lab wait until 'test -f done' && echo done
    lab wait until 'docker service logs web | grep nothing' --timeout 5s || echo "ended with $?"
    lab wait until 'nosuch program' || lab wait until 'if true' || echo hopeless
    lab story --all | grep -c 'docker service ls'
  `);
  expect(out.split('\n')).toEqual(['2/2', 'answered', 'done', 'ended with 1', 'hopeless', '1', '']);
  expect(err).toMatch(/to succeed: its exit code is 1\n.*nosuch: command not found\n.*syntax error: .*\n$/);
  expect(exitCode).toBe(0);
});

test('the reason for stopping a script starts on its own line', async () => {
  const { all } = await runWith('printf "no line break"\nx=text; while :; do x=$x$x; done\n');
  expect(all).toMatch(/^no line break\n.*script\.sh: line 2: stopped: x grows beyond 64 MiB\n$/);
});

test.each(['#!/bin/sh', '#!/usr/bin/env bash', '#! /usr/bin/env -S bash -eu', '\ufeff#!/bin/bash'])(
  'a file that begins with %j is a script, whatever its name',
  (first) => {
    const file = join(folder, 'deploy');
    writeFileSync(file, `${first}\necho hello\n`);
    expect(fileKindOf(file)).toBe('script');
    writeFileSync(file, `#!/usr/bin/env node\nconsole.log('bash')\n`);
    expect(fileKindOf(file)).toBe('scenario');
  },
);

test.each([
  ['lab expcet leader', false],
  ['lab propery leader', false],
  ['lab version', false],
  ['lab version || true', true],
])('a misspelt check fails a script without `set -e`: %s', async (line, passed) => {
  expect(await runWith(`${line}; true`)).toMatchObject({ passed });
});

test('an explanation hides a join token, and a plan keeps it', async () => {
  const join =
    'lab node add extra --role none; ssh extra docker swarm join --token $(docker swarm join-token -q worker) manager1:2377; sleep 5';
  expect((await runWith(`${join}; lab explain extra`)).out).toContain('SWMTKN-1-redacted');
  expect((await runWith(`${join}; lab plan`)).out).toMatch(/SWMTKN-1-\w{50}/);
});
