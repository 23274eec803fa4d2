import { describe, expect, test } from 'vitest';
import { awaitsInput, resolveUser } from '../../../src/simulation/container/sessions.ts';
import { createBox } from './box.ts';
import recorded from './busybox.json' with { type: 'json' };

const sh = (script: string, options = {}, seconds?: number) =>
  createBox(options).start(['/bin/sh', '-c', script], seconds);

// busybox.json holds what `/bin/sh -c SCRIPT` did in BusyBox 1.37.0 or 1.35.0, in a root with an empty /tmp.
test.each(recorded)('as in BusyBox: $script', ({ script, ...expected }) => {
  expect(sh(script)).toMatchObject(expected);
});

describe('what is not simulated', () => {
  test.each([
    ['awk 1', 'the program awk'],
    ['ls -R /tmp', "the option '-R' of ls"],
    ['mkdir /tmp/a; cp -r /tmp/a /tmp/a/b', 'cp of a directory into itself'],
    ['cp -r /etc /tmp', 'the content of /etc'],
    ['cat /etc/passwd', 'the content of /etc/passwd'],
    ['f() { :; }', 'a shell function'],
    ['cat <<END', 'a here-document'],
    ['echo a 3>/tmp/f', 'the redirection 3>'],
    ['ulimit -n', "the shell's ulimit"],
    ['A=x; while true; do A=$A$A; done', 'a word of more than 16 MB'],
    ['cat /dev/zero > /dev/null', 'reading more than 16 MB from a device that never ends'],
    ['dd if=/dev/urandom of=/dev/null', 'reading more than 16 MB from a device that never ends'],
    ['read line < /dev/zero', 'reading more than 16 MB from a device that never ends'],
    ['head -c 9M /dev/zero > f; cat f >> f', 'a file of more than 16 MB'],
    ['nslookup web 8.8.8.8', 'the choice of another server of nslookup'],
    ['touch', 'the usage text of touch'],
    ['while true; do sleep 9 & done', 'more than 256 processes'],
  ])('%s', (script, what) => {
    const hidden = `{ ${script}\n} 2>/dev/null || echo handled; echo after`;
    expect(sh(hidden)).toMatchObject({
      stdout: '',
      stderr: `swarmlab: ${what} is not simulated\n`,
      exitCode: 126,
    });
    expect(sh(hidden, { isAttended: false })).toMatchObject({
      stdout: '',
      abandoned: what,
    });
  });

  test('only a known image lacks a program or a file', () => {
    expect(sh('curl localhost').exitCode).toBe(127);
    expect(sh('test -f /app/main').exitCode).toBe(1);
    const unknown = { image: 'nginx', isAttended: false };
    expect(sh('slep 1', unknown).abandoned).toBe('the program slep');
    expect(sh('test -f /app/main', unknown).abandoned).toBe('the content of /app/main');
    expect(sh('test -f /tmp/ready', unknown).exitCode).toBe(1);
  });
});

test.each([
  'grep -n -B2 -A1 c',
  'base64 -w 6',
  'tr -s a-c',
  'head -c 7',
  'dd bs=2 skip=2 count=3 status=none',
  'sort -r',
])('%s gives the same output for input that arrives in parts', (script) => {
  const text = 'a\naa\nbé\ncc\nd\ne\nf\ng\nc';
  const [whole, inParts] = [[text], [...text]].map((parts) => {
    const box = createBox({ openStdin: true });
    box.start(['sh', '-c', script]);
    for (const part of parts) box.feed(part);
    return box.feed({ kind: 'end' }).stdout;
  });
  expect(whole).not.toBe('');
  expect(inParts).toBe(whole);
});

test('a descriptor is a terminal unless it is redirected', () => {
  const script = 'for n in 0 1 2; do [ -t $n ]; echo $?; done 2> /dev/null';
  expect([sh(script, { tty: true }).stdout, sh(script).stdout]).toEqual(['0\n0\n1\n', '1\n1\n1\n']);
});

test('Docker in a container points to a machine of the lab', () => {
  expect(sh('docker swarm join', { image: 'docker:dind' }).stderr).toMatch(
    /docker is not simulated; .*`ssh NAME docker /,
  );
});

test('a group can be given by name', () => {
  expect(resolveUser('busybox', '5:daemon')).toMatchObject({ uid: 5, gid: 1 });
});

test('only waiting takes time', () => {
  expect(sh('sleep 1m 1.5; for i in 1 2; do sleep 1 & done; wait').now).toBe(62.5e6);
});

test('a loop that never waits is throttled, and goes on', () => {
  const { runs, exitCode } = sh('while true; do :; done', {}, 600);
  expect(exitCode).toBeUndefined();
  expect(runs).toBeLessThan(80);
  expect(sh('i=0; while [ $i -lt 5000 ]; do i=$((i+1)); done; echo $i').stdout).toBe('5000\n');
});

test('an interactive shell prompts, and survives errors, Ctrl-C and the end of a read', () => {
  const box = createBox({ tty: true });
  box.start(['sh']);
  expect(awaitsInput(box.table, 'main')).toBe(true);
  for (const line of ['cd /tmp', 'for i in 1', 'do echo $i; done', 'fi', 'vi']) box.feed(`${line}\n`);
  box.feed('sleep 99; echo late\n', 1);
  expect(awaitsInput(box.table, 'main')).toBe(false);
  box.feed({ kind: 'interrupt' });
  box.feed('cat > f\ntyped\n');
  box.feed({ kind: 'end' });
  box.feed('cat f\n');
  expect(box.feed({ kind: 'end' })).toMatchObject({
    stdout:
      '/ # /tmp # > 1\n/tmp # sh: syntax error: unexpected "fi"\n/tmp # /tmp # /tmp # /tmp # typed\n/tmp # \n',
    stderr:
      'swarmlab: the program vi is not simulated; write the file with `cat > FILE`, and end with Ctrl-D\n',
    exitCode: 0,
  });
});

test('no script makes the interpreter throw', () => {
  const words = recorded.flatMap(({ script }) => script.split(/(?<=[ ;$("'{])/));
  let state = 1;
  const pick = () => {
    state = (state * 48_271) % 2_147_483_647;
    return words[state % words.length];
  };
  const outcomes = new Set();
  for (let round = 0; round < 1_500; round++) {
    const script = Array.from({ length: 1 + (round % 7) }, pick).join('');
    expect(() => outcomes.add(sh(script, {}, 1).exitCode), script).not.toThrow();
  }
  expect([...outcomes]).toEqual(expect.arrayContaining([0, 1, 2, 127]));
});
