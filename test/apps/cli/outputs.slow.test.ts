// No command harms a file of its user, or leaves a report that misleads.

import { spawnSync } from 'node:child_process';
import { chmodSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Command } from 'commander';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { CiReports } from '../../../src/apps/cli/check/ci.ts';
import { OutputOption } from '../../../src/apps/cli/output-option.ts';
import { cli } from '../../support/built.ts';
import { needs } from '../../support/installed.ts';
import { inFullRun } from '../../support/tiers.ts';
import { inProcess } from './in-process.ts';

const files = {
  'stack.yml': `services:\n  web:\n    image: nginx\n${'# a comment\n'.repeat(200)}`,
  'swarmlab.yml': 'managers: 1\nworkers: 1\n',
  'deploy.sh': 'docker service create -d --name web nginx\n',
  'empty.env': '',
  'old.xml': '<testsuites>passed</testsuites>',
};
let folder = '';
const read = (name: string) => readFileSync(join(folder, name), 'utf8');
const contents = () => Object.fromEntries(readdirSync(folder).map((name) => [name, read(name)]));

function bash(line: string) {
  needs('posix');
  const script = `swarmlab() { "${process.execPath}" "${cli}" "$@"; }; ${line}`;
  return spawnSync('bash', ['-c', script], { cwd: folder, encoding: 'utf8' });
}

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'swarmlab-outputs-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
});
afterEach(() => rmSync(folder, { recursive: true }));

async function allCommands() {
  const parse = vi.spyOn(Command.prototype, 'parseAsync');
  await inProcess(['--version']);
  const [program] = parse.mock.contexts;
  parse.mockRestore();
  if (!(program instanceof Command)) throw new Error('no command line was parsed');
  return program.commands.flatMap((command) =>
    [[], ...command.commands.map((each) => [each.name()])].map((more) => ({
      words: [command.name(), ...more],
      options: command.options,
      takesFiles: command.registeredArguments.length + more.length > 0,
    })),
  );
}

test(
  'every flag that names a file is a known input, or an output that refuses the inputs of its run',
  inFullRun,
  async () => {
    const inputs = ['envFile', 'composeFile', 'swarm', 'project', 'from', 'load'];
    const tried = [];
    for (const { words, options, takesFiles } of await allCommands())
      for (const option of options) {
        const name = option.attributeName();
        if (!/<(file|path)>/.test(option.flags) || inputs.includes(name)) continue;
        expect(options.some((each) => each instanceof OutputOption && each.attributeName() === name)).toBe(
          true,
        );
        // An empty file is of no kind, so only its being an input protects it.
        let runs = [['stack.yml'], ['deploy.sh']];
        if (name === 'fixed')
          runs = [
            ['swarmlab.yml', '.'],
            ['empty.env', 'stack.yml', '--dotenv', 'empty.env'],
          ];
        else if (takesFiles)
          runs = [
            ['stack.yml', '.'],
            ['deploy.sh', 'deploy.sh'],
            ['./empty.env', 'empty.env'],
          ];
        for (const rest of runs) {
          const args = [...words, `${option.long}`, ...rest];
          const { code, out, err } = await inProcess(args, folder);
          expect({ args, out, err, failed: code > 0, files: contents() }).toEqual({
            args,
            out: '',
            err: expect.stringMatching(/^--\S+ \S+: that file is (not|an input).*\n$/),
            failed: true,
            files,
          });
        }
        tried.push([...words, option.long].join(' '));
      }
    expect(tried).toEqual(
      expect.arrayContaining(['shell --save', 'check --fixed', 'tolerance merge --html']),
    );
  },
);

test('one refused flag keeps the others from writing', async () => {
  const args = ['check', 'stack.yml', '--junit', 'old.xml', '--html', 'out', '--sarif', './out', '--json'];
  const { out } = await inProcess(args, folder);
  expect(JSON.parse(out)).toEqual({ verdict: 'error', error: expect.stringContaining('another flag') });
  expect(contents()).toEqual(files);
});

test.each([
  ['prod.yml', '{ db: { image: redis } }', 'kept'],
  ['prod.yml', '{ web: { deploy: { replicas: 3 } } }', 'kept'],
  ['prod.yml', '[', 'kept'],
  ['prod.yml', '[web]', 'kept'],
  ['out.yml', '{ web: { image: "nginx:1" } }', 'replaced'],
  ['fixed.yml', '{ db: { image: redis } }', 'replaced'],
])('under --fixed, %s with the services %s is %s', async (name, services, outcome) => {
  const text = `services: ${services}\n`;
  writeFileSync(join(folder, name), text);
  const { err } = await inProcess(['check', '--fixed', name, 'stack.yml'], folder);
  expect(err.includes('is not a copy of this stack')).toBe(outcome === 'kept');
  expect(read(name)).toBe(outcome === 'kept' ? text : files['stack.yml']);
});

test('a write that fails leaves the stack file whole', inFullRun, () => {
  const { status, stderr } = bash('ulimit -f 1; swarmlab check stack.yml --fixed stack.yml');
  expect([status, contents()]).toEqual([1, files]);
  expect(stderr).toContain('--fixed stack.yml: it cannot be written (EFBIG');
});

test('a read-only file is refused before the check', () => {
  needs('posix');
  chmodSync(folder, 0o777);
  chmodSync(join(folder, 'stack.yml'), 0o444);
  // Root may write anything. The command loads its modules first, which another user may not be able to read.
  const asNobody = `import fs from 'node:fs'; import { syncBuiltinESMExports } from 'node:module';
    const { accessSync } = fs;
    fs.accessSync = (...args) => { if (process.getuid() === 0) process.setuid(65534); accessSync(...args); };
    syncBuiltinESMExports();`;
  const args = [
    '--import',
    `data:text/javascript,${asNobody}`,
    cli,
    'check',
    'stack.yml',
    '--fixed',
    'stack.yml',
  ];
  expect(spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' })).toMatchObject({
    status: 1,
    stderr: '--fixed stack.yml: that file is read-only; make it writable, or name another\n',
  });
});

test('a check replaces earlier reports before its first trial', () => {
  new CiReports('stack.yml', { junit: join(folder, 'old.xml'), sarif: join(folder, 'old.sarif') }, () => {});
  for (const name of ['old.xml', 'old.sarif']) expect(read(name)).toContain('has not finished');
});

test('a campaign whose pipe is closed leaves no earlier report', inFullRun, () => {
  bash('swarmlab campaign deploy.sh --seeds 1..500 --processes 1 --json --junit old.xml | true');
  expect(read('old.xml')).toContain('interrupted by a closed output');
});

test('standard output and a pipe get each report once', inFullRun, () => {
  bash('swarmlab check stack.yml --junit /dev/stdout --sarif >(cat >piped) >printed; wait $!');
  expect(read('printed').match(/<testsuites>/g)).toHaveLength(1);
  expect(read('printed')).not.toMatch(/^<\?xml/);
  expect(JSON.parse(read('piped')).runs[0].invocations).toEqual([{ executionSuccessful: true }]);
});

test('the shell saves over the session that it has loaded, and over no other file', inFullRun, () => {
  const { stdout, stderr } = bash(`
    echo 'lab save stack.yml; lab plan deploy.sh; lab save s.json' | swarmlab shell --managers 1 --workers 0
    echo | swarmlab shell --load s.json --save s.json`);
  expect(stderr).toMatch(
    /stack\.yml: that file is not a saved session.*deploy\.sh: that file is not a plan/s,
  );
  expect(stdout).toContain('saved to s.json');
  expect(contents()).toMatchObject(files);
});

test('a diff comes with the commands and the backup that it needs, and still applies', async () => {
  const services = ['a', 'b'].map((name) => `  ${name}:\n    image: mongo:7\n`);
  writeFileSync(join(folder, 'stack.yml'), `services:\n${services.join('')}`);
  const { out } = await inProcess(['check', 'stack.yml', '--name', 's', '--diff'], folder);
  const steps = out.slice(out.indexOf('# With these fixes'));
  for (const name of ['a', 'b'])
    expect(steps).toMatch(
      new RegExp(`starts ${name} empty once.*--label-add s_${name}=yes.*\\+.*labels.s_${name}`, 's'),
    );
  writeFileSync(join(folder, 'report'), out);
  expect(bash('git apply -p0 report || git apply report').status).toBe(0);
  expect(read('stack.yml')).toContain('node.labels.s_b == yes');
});
