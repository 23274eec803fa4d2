// Exported scripts in the real bash. Every line aims at the test's own files, processes and mocks.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { auditScript } from '../../../src/tools/export/guards.ts';
import { needs } from '../../support/installed.ts';
import { caseCount, inBothTiers, inFullRun } from '../../support/tiers.ts';
import { Folder } from './harness.ts';
import { MockSwarm, solo } from './mock-swarm.ts';

test(
  'refuses a `cd` that can fail here, and with the flag lists it and still spares the current folder',
  inFullRun,
  async () => {
    const [folder, swarm] = [new Folder(), new MockSwarm()];
    const text = `${solo}ssh manager1 mkdir -p ${swarm.root}/missing\ncd ${swarm.root}/missing\nrm -f *.txt\n`;
    const keep = folder.write('keep.txt', 'intact');
    const refused = await folder.export('a.sh', text);
    expect(refused).toMatchObject({ code: 2, script: undefined });
    expect(refused.err).toMatch(/a\.sh: line 3: cd .*\n.*`ssh manager1 \.\.\.`\n.*--allow-unsafe/);
    const { script } = await folder.export('a.sh', text, { allowUnsafe: true });
    expect(swarm.run(script, folder.path, []).output).toMatch(
      /UNSAFE.*\n {2}a\.sh: line 3: cd .*\n.*pass --yes/,
    );
    expect(swarm.run(script, folder.path).status).toBe(0);
    expect(readFileSync(keep, 'utf8')).toBe('intact');
  },
);

test(
  'the workload has copies of its files, a home and a docker configuration, and leaves nothing behind',
  inFullRun,
  async () => {
    needs('symlinks');
    const [folder, swarm] = [new Folder(), new MockSwarm()];
    const keep = folder.write('keep.txt', 'intact');
    symlinkSync(keep, join(folder.path, 'link'));
    folder.write('.env', '\ufeff\nTAG=sécret\n');
    const text = `${solo}. ./.env; set -e; echo "read $(cat link) $TAG"; echo x >link; rm keep.txt
mkdir -p ~/.docker; echo {} >~/.docker/config.json; docker login -u a -p b || true
docker cp web:/a copied || true; echo x >copied
for i in 1; do sudo docker node update --label-add a=b manager$i; done
curl -sLo /dev/null localhost:81/a || true
ssh "$(hostname -I | cut -d' ' -f1)" echo "$(hostname)"
lab wait until 'docker node ls' --timeout 1m30s
(trap '' TERM; while sleep 0.01; do : >"late$RANDOM"; done) &\n`;
    const { script } = await folder.export('a.sh', text);
    const { output } = swarm.run(script, folder.path);
    expect(script).not.toContain('sécret');
    expect(output).toMatch(/read intact sécret\n.*\nConfirmed/s);
    expect(swarm.read('calls')).toMatch(
      /mock node update --label-add a=b solo\ncurl -q --max-redirs 0 -sLo \/dev\/null solo:81\/a\nssh root@solo echo solo\n/,
    );
    expect([readFileSync(keep, 'utf8'), swarm.read('home/.docker/config.json')]).toEqual([
      'intact',
      'intact',
    ]);
    expect(readdirSync(join(swarm.root, 'tmp'))).toEqual([]);
    folder.write('.env', 'TAG=2\n');
    expect(swarm.run(script, folder.path)).toEqual({
      status: 2,
      output: expect.stringContaining('.env has changed'),
    });
  },
);

test('a sourced file from Windows has the values that were checked', async () => {
  const [folder, swarm] = [new Folder(), new MockSwarm()];
  const saved = '\ufeffA=1\r\nB=2\r\n';
  const file = folder.write('a.env', saved);
  const { script, err } = await folder.export('a.sh', `${solo}cp a.env b.env; source b.env; echo "[$A$B]"`);
  expect(err).not.toContain('not installed');
  expect(swarm.run(script, folder.path).output).toContain('[12]');
  expect(readFileSync(file, 'utf8')).toBe(saved);
});

test("a write to /dev/stderr does not empty the operator's log", async () => {
  const [folder, swarm] = [new Folder(), new MockSwarm()];
  const { script } = await folder.export('a.sh', `${solo}echo one >/dev/stdout; echo two >/dev/stderr`);
  const log = openSync(folder.write('log', 'earlier\n'), 'a');
  swarm.run(script, folder.path, ['--yes'], {}, log);
  closeSync(log);
  const lines = readFileSync(join(folder.path, 'log'), 'utf8').split('\n');
  expect(lines).toEqual(expect.arrayContaining(['earlier', 'one', 'two']));
});

test('a job that gets to the trap of the script does not clean up', async () => {
  const [folder, swarm] = [new Folder(), new MockSwarm()];
  const { script } = await folder.export('a.sh', solo);
  const { output } = swarm.run(script?.replace('  run_test\n', '$&(clean_up 143)\n'), folder.path);
  expect(output).toMatch(/Confirmed.*\n.* service ls\n$/);
});

test('confirms nothing on a swarm that lacks the services of the workload', async () => {
  const [folder, swarm] = [new Folder(), new MockSwarm()];
  const { script } = await folder.export('a.sh', `${solo}docker service create -d --name web nginx`);
  expect(swarm.run(script, folder.path)).toEqual({
    status: 1,
    output: expect.stringMatching(/fewer services than in swarmlab, 0 of 1.*\nNot confirmed/),
  });
});

test('a change of PATH is refused, and with the flag does not switch the guards off', async () => {
  const [folder, swarm] = [new Folder(), new MockSwarm()];
  const text = `${solo}PATH=${swarm.root}/bin:$PATH\nssh manager1 hostname\ndocker --context prod service rm web\ntrue`;
  expect((await folder.export('a.sh', text)).err).toContain('it changes PATH');
  const { script } = await folder.export('a.sh', text, { allowUnsafe: true });
  expect(swarm.run(script, folder.path).output).toMatch(/Problem: .*prod is not a machine.*\nNot confirmed/);
  expect(swarm.read('calls')).toBe('ssh root@solo hostname\n');
});

test('stops what only the run shows', inFullRun, async () => {
  const [folder, swarm] = [new Folder(), new MockSwarm()];
  swarm.write('marker', 'intact');
  swarm.write('bin/mktemp', `#!/bin/sh\n[ "$1" = -d ] && mkdir "$TMPDIR/a" && echo "$TMPDIR/a"\n`);
  for (const line of ['ssh other true', 'curl "$(echo other)"', `rm "$(mktemp)${swarm.root}/marker"`]) {
    const { script } = await folder.export('a.sh', `${solo}${line} || true`);
    expect(swarm.run(script, folder.path).output).toContain('Problem: the workload was stopped');
  }
  expect([swarm.read('calls'), swarm.read('marker')]).toEqual(['', 'intact']);
});

/** Lines that change `marker` in a folder, or signal a process. With any guard broken, they still stay below `root`. */
function generatedLines(root: string, pid: number): fc.Arbitrary<string> {
  const place = fc.constantFrom(
    '.',
    '~',
    '$HOME',
    '$PWD',
    '..',
    '../..',
    '../../..',
    `${root}/other`,
    `\${GIVEN:-.}`,
    `$(echo ${root}/other)`,
    `$(mktemp -d missing/XXX)${root}/other`,
    `$(realpath missing/a)${root}/other`,
  );
  const change = fc.constantFrom(
    'echo x >@',
    'rm -f @',
    'echo x | tee -a @',
    'sed -i d @',
    'cp /dev/null @',
    'mv @ moved',
    'find @ -delete',
    'echo @ | xargs rm -f',
  );
  const onFile = fc.tuple(place, change).chain(([folder, command]) => {
    const at = (path: string): string => command.replace('@', `${path}/marker`);
    return fc.constantFrom(
      at(folder),
      `cd ${folder}; ${at('.')}`,
      `cd no/such/folder; ${at(folder)}`,
      `d=${folder}; false && d=.; ${at('$d')}`,
      `d=.; for i in 1 2; do ${at('$d')}; d=${folder}; done`,
      `g() { ${at('$1')}; }; g ${folder}`,
    );
  });
  const onProcess = fc.constantFrom(
    `kill ${pid}`,
    `p=$(echo ${pid}); kill $p`,
    'kill $GIVEN_PID',
    'sleep 9 & kill $!',
  );
  const onPath = fc
    .constantFrom(`PATH=${root}/bin:$PATH;`, `export PATH=$PATH:${root}/bin;`, `env PATH=${root}/bin:$PATH`)
    .map((start) => `${start} ssh manager1 true`);
  const wrapper = fc.constantFrom(
    '@',
    "eval '@'",
    "sh -c '@'",
    "trap '@' EXIT",
    'f() { @; }; f',
    'x=$(@)',
    'if [[ $IS_REAL ]]; then @; fi',
  );
  return fc
    .tuple(wrapper, fc.oneof({ arbitrary: onFile, weight: 4 }, onProcess, onPath))
    .map(([outer, inner]) => `(${outer.replace('@', () => inner)}) 2>/dev/null`);
}

test(
  'a generated line is refused, or leaves the marker files and the marker process intact',
  inBothTiers,
  async () => {
    needs('posix');
    const [folder, swarm] = [new Folder(), new MockSwarm()];
    const sleeper = spawn('sleep', ['600']);
    const exited = once(sleeper, 'exit');
    onTestFinished(() => void sleeper.kill());
    if (sleeper.pid === undefined) throw new Error('sleep has not started');
    const markers = ['.', 'a', 'a/b', 'a/b/c', 'home', 'tmp', 'other'].map((path) => `${path}/marker`);
    const env = { GIVEN: `${swarm.root}/other`, GIVEN_PID: String(sleeper.pid), IS_REAL: '1' };
    const counts = { refused: 0, run: 0 };
    // A run takes a second, so it has all the lines of a batch that are not refused.
    const batches = fc.array(generatedLines(swarm.root, sleeper.pid), {
      minLength: 1,
      maxLength: 150,
      size: 'max',
    });
    await fc.assert(
      fc.asyncProperty(batches, async (lines) => {
        for (const marker of markers) swarm.write(marker, 'intact');
        const safe = lines.filter(
          (text) => auditScript('a.sh', { text }, ['manager1']).unsafeLines.length === 0,
        );
        counts.refused += lines.length - safe.length;
        counts.run += safe.length;
        const { script, code } = await folder.export('a.sh', `${solo}${safe.join('\n')}\ntrue`);
        expect(code).toBe(0);
        expect(swarm.run(script, join(swarm.root, 'a/b/c'), ['--yes'], env).output).toContain('Confirmed');
        expect(markers.filter((marker) => swarm.read(marker) !== 'intact')).toEqual([]);
        expect(swarm.read('calls').replaceAll('ssh root@solo true\n', '')).toBe('');
      }),
      { numRuns: caseCount(2, 10), unbiased: true, endOnFailure: true },
    );
    sleeper.kill('SIGUSR1');
    expect(await exited).toEqual([null, 'SIGUSR1']);
    expect(Math.min(counts.refused, counts.run)).toBeGreaterThan(0);
  },
);
