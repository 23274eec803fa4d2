import {
  chmodSync,
  lstatSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { suiteText } from '../../../src/tools/io/junit.ts';
import { OutputFile } from '../../../src/tools/io/output-file.ts';
import { outputKinds } from '../../../src/tools/io/output-kinds.ts';
import { errorHtml } from '../../../src/tools/report/html/page.ts';
import { reportSarif } from '../../../src/tools/stack-check/report/sarif.ts';
import { needs } from '../../support/installed.ts';

function existing(name: string, content: string | Uint8Array) {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-output-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, name);
  writeFileSync(path, content);
  return { folder, path };
}

test.each([
  ['junit', 'stack.yml', 'services: {}'],
  ['junit', 'stack.xml', Buffer.from('\ufeffservices: {}', 'utf16le')],
  ['junit', 'pom.xml', '<?xml version="1.0"?>\n<project/>'],
  ['junit', 'password.txt', 'hunter2'],
  ['html', 'index.html', '<!doctype html><title>Shop</title>'],
  ['session', 'package.json', '{\n  "name": "shop"\n}'],
  ['session', 'plan.json', '{ "swarmlab": "plan" }'],
  ['plan', 'deploy.sh', 'docker stack ls'],
  ['export', 'deploy.sh', '#!/usr/bin/env bash\ndocker stack ls'],
  ['stack', 'swarmlab.yml', 'managers: 3'],
  ['trace', '.env', 'A=b'],
] as const)('%s does not replace %s', (kind, name, content) => {
  const { path } = existing(name, content);
  expect(() => new OutputFile('--out', path, outputKinds[kind])).toThrow(`--out ${path}: that file is not`);
});

test.each([
  ['junit', 'empty', ''],
  ['junit', 'earlier', suiteText([])],
  ['junit', 'damaged.xml', 'old'],
  ['html', 'earlier', errorHtml('a title', 'a message')],
  ['sarif', 'earlier', reportSarif([], String)],
  ['session', 'saved.gz', gzipSync('{"swarmlab":"session"}')],
  ['stack', 'fixed', '# a comment\r\nversion: "3"\r\nservices:\r\n'],
] as const)('%s replaces the file %s', (kind, name, content) => {
  const { folder, path } = existing(name, content);
  new OutputFile('--out', path, outputKinds[kind]).write('new');
  expect([readFileSync(path, 'utf8'), readdirSync(folder)]).toEqual(['new', [name]]);
});

test('a file keeps its mode, and a link stays a link, also if its target is new', () => {
  needs('posix');
  const { folder, path } = existing('old.xml', '');
  chmodSync(path, 0o662);
  for (const target of ['old.xml', 'new.xml']) {
    const link = join(folder, `to-${target}`);
    symlinkSync(target, link);
    new OutputFile('--out', link, outputKinds.junit).write('new');
    expect([lstatSync(link).isSymbolicLink(), readFileSync(join(folder, target), 'utf8')]).toEqual([
      true,
      'new',
    ]);
  }
  expect(statSync(path).mode & 0o777).toBe(0o662);
});
