// The shell on a real pseudo-terminal, driven by keystrokes.

import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { hasTerminals, RealTerminal } from '../../lab/shell/real-terminal.ts';
import { needs } from '../../support/installed.ts';
import { inFullRun } from '../../support/tiers.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-'));
afterAll(() => rmSync(folder, { recursive: true }));

const ctrl = (letter: string): string => String.fromCharCode(letter.charCodeAt(0) - 96);
const small = 'shell --managers 1 --workers 1';

describe.skipIf(!hasTerminals)('at a terminal', () => {
  test('prints a three-line greeting, and redraws progress in place', async () => {
    const terminal = new RealTerminal(small, { columns: 120 });
    await terminal.prompt();
    expect(terminal.rows).toEqual([
      'A Docker swarm of 2 simulated machines.',
      'Time runs at real speed at the prompt; `pause` stops it. Commands wait at 60x speed.',
      'Start with `docker node ls`, or type `help` for more commands.',
      expect.stringMatching(/^00:\d\d\.\d{3} manager1:~\$$/),
    ]);
    const states = new Set<string>();
    let most = 0;
    void terminal.until(({ rows }) => {
      const lines = rows.filter((row) => row.startsWith('1/2:'));
      most = Math.max(most, lines.length);
      for (const line of lines) states.add(/^1\/2: (\w*)/.exec(line)?.[1] ?? '');
      return false;
    });
    const rows = await terminal.run('docker service create --name web --replicas 2 nginx');
    expect(rows.slice(1)).toEqual([
      'overall progress: 2 out of 2 tasks',
      `1/2: running   [${'='.repeat(50)}>]`,
      `2/2: running   [${'='.repeat(50)}>]`,
      expect.stringMatching(/^verify: Service \w+ converged$/),
    ]);
    expect(most, 'rows of one task').toBe(1);
    expect(states.size, [...states].join()).toBeGreaterThan(1);
  });

  test('Ctrl-C interrupts a command or discards a line, and the shell continues', async () => {
    const terminal = new RealTerminal(small);
    await terminal.prompt();
    terminal.type('docker events\r');
    await terminal.until(({ row }) => row === '');
    terminal.type(ctrl('c'));
    await terminal.prompt();
    expect(await terminal.run('echo $?')).toEqual(['130']);
    terminal.type(`lab crash manager1${ctrl('c')}`);
    await terminal.until(({ rows }) => rows.some((row) => row.endsWith('lab crash manager1^C')));
    expect(await terminal.run('docker node ls -q | wc -l')).toEqual(['2']);
    terminal.type(ctrl('d'));
    expect(await terminal.ended).toBe(0);
    expect(terminal.rows.at(-1)).toMatch(/\$ exit$/);
  });

  test('Tab completes', async () => {
    const terminal = new RealTerminal(small);
    await terminal.prompt();
    let line = '$ ';
    for (const [typed, completed] of [
      ['docker node upd', 'docker node update'],
      ['--avail', '--availability'],
      ['dr', 'drain'],
      ['wor', 'worker1'],
    ] as const) {
      terminal.type(typed);
      await terminal.until(({ row }) => row.endsWith(`${line}${typed}`));
      terminal.type('\t');
      line += completed;
      await terminal.until(({ row }) => row.endsWith(line));
      line += ' ';
    }
    terminal.type('\r');
    await terminal.prompt();
    expect(await terminal.run('docker node ls --format "{{.Hostname}} {{.Availability}}"')).toContain(
      'worker1 Drain',
    );
  });

  test('the history can be recalled, also in another shell', inFullRun, async () => {
    const env = { XDG_STATE_HOME: join(folder, 'state') };
    const first = new RealTerminal(small, { env });
    await first.run('echo the first');
    await first.run(' echo a secret');
    await first.run('echo the second');
    await first.run('read answer\rpassword');
    first.type('exit\r');
    expect(await first.ended).toBe(0);

    const second = new RealTerminal(small, { env });
    await second.prompt();
    second.type(`${ctrl('r')}the`);
    await second.until(({ row }) => row === "(reverse-i-search)`the': echo the second");
    second.type(ctrl('r'));
    await second.until(({ row }) => row === "(reverse-i-search)`the': echo the first");
    second.type('\r');
    await second.until(({ rows }) => rows.includes('the first'));
    await second.prompt();
    // Up, to the command before `read` and `exit`: the password is not in the history.
    second.type('\u001b[A'.repeat(4));
    await second.until(({ row }) => row.endsWith('$ echo the second'));
    second.type(`${ctrl('u')}${ctrl('r')}secret`);
    await second.until(({ row }) => row.startsWith("(failed reverse-i-search)`secret':"));
  });

  test('a saved world outlives the shell', inFullRun, async () => {
    const first = new RealTerminal(`${small} --save left.json`, { cwd: folder });
    await first.run('docker service create -d --name web nginx');
    await first.run('lab save mine.json');
    await first.run('docker service create -d --name db -e POSTGRES_PASSWORD=example postgres');
    first.type('exit 3\r');
    expect(await first.ended).toBe(3);
    expect(first.rows.at(-1)).toBe('saved to left.json; resume with swarmlab shell --load left.json');

    const second = new RealTerminal('shell --load left.json', { cwd: folder });
    const names = 'docker service ls --format "{{.Name}}"';
    expect(await second.run(names)).toEqual(['db', 'web']);
    expect(second.rows[0]).toMatch(/^A Docker swarm of 2 simulated machines, resumed at 00:\d\d\.\d{3}\.$/);
    writeFileSync(join(folder, 'notes'), 'a note\n');
    expect(await second.run('cat notes')).toEqual(['a note']);
    await second.run('lab load-world mine.json');
    expect(await second.run(names)).toEqual(['web']);
    writeFileSync(join(folder, 'notes'), 'changed meanwhile\n');
    expect(await second.run('cat notes')).toEqual(['changed meanwhile']);
  });

  test('output of a background job appears above the line that is being typed', async () => {
    const terminal = new RealTerminal(small, { cwd: folder, columns: 40 });
    await terminal.run('{ sleep 0.2; echo from the job; } &');
    const line = 'echo a line that is longer than one row';
    terminal.type(line);
    await terminal.until(({ rows, row }) => rows.includes('from the job') && row.endsWith('one row'));
    terminal.type('\r');
    await terminal.until(({ rows }) => rows.includes('a line that is longer than one row'));
    expect(terminal.rows.join('').split(line)).toHaveLength(2);
  });

  test('docker login hides the password, and vi opens the real editor', async () => {
    const env = { VISUAL: 'sed -i s/one/two/' };
    const terminal = new RealTerminal(small, { cwd: folder, env });
    await terminal.prompt();
    terminal.type('docker login -u me registry.example.com\r');
    await terminal.until(({ row }) => row === 'Password:');
    terminal.type('hunter2\r');
    await terminal.until(({ rows }) => rows.includes('Login Succeeded'));
    expect(terminal.drawn).not.toContain('hunter2');
    expect((await terminal.run('echo one > a.txt; vi a.txt; cat a.txt')).at(-1)).toBe('two');
    expect(existsSync(join(folder, 'a.txt'))).toBe(false);
  });

  test('closing the terminal saves the session', inFullRun, async () => {
    const terminal = new RealTerminal(`${small} --save closed.json`, { cwd: folder });
    await terminal.prompt();
    terminal.hangUp('SIGTERM');
    await terminal.ended;
    expect(existsSync(join(folder, 'closed.json'))).toBe(true);
  });

  test('closing the terminal ends a server with the exit code of its verdict', async () => {
    needs('posix');
    const pipe = join(folder, 'exit-code');
    execFileSync('mkfifo', [pipe]);
    // The subshell outlives the terminal, and reports the exit code.
    const around = (line: string): string => `(trap : HUP; ${line}; echo $? > ${pipe}); :`;
    const terminal = new RealTerminal('serve --port 0 --managers 1 --workers 0', { around });
    await terminal.until(({ drawn }) => drawn.includes('Press Ctrl-C'));
    terminal.hangUp('SIGKILL');
    expect(await readFile(pipe, 'utf8')).toBe('0\n');
  });

  test('watch uses the alternate screen until Ctrl-C', async () => {
    const terminal = new RealTerminal(small);
    await terminal.prompt();
    terminal.type('watch -n 10 docker node ls\r');
    await terminal.until(({ rows }) => rows[0]?.startsWith('Every 10.0s: docker node ls ') === true);
    const [first = ''] = terminal.rows;
    await terminal.until(({ rows }) => rows[0]?.startsWith('Every') === true && rows[0] !== first);
    expect(terminal.rows[2]).toMatch(/^ID +HOSTNAME/);
    terminal.type(ctrl('c'));
    await terminal.until(({ rows }) => rows[0]?.startsWith('A Docker swarm') === true);
    await terminal.prompt();
    expect(await terminal.run('echo $?')).toEqual(['130']);
  });

  test.each([
    ['', true],
    ['1', false],
  ])('with NO_COLOR=%j there are colours: %j', async (NO_COLOR, expected) => {
    const terminal = new RealTerminal(small, { env: { NO_COLOR } });
    await terminal.prompt();
    expect(terminal.drawn.includes('\u001b[36mmanager1\u001b[39m')).toBe(expected);
  });
});
