import { mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { library, root, update } from './builds.ts';
import { buildsFor } from './global-setup.ts';

function builtCheckout() {
  const checkout = mkdtempSync(join(tmpdir(), 'builds-'));
  onTestFinished(() => rmSync(checkout, { recursive: true }));
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(checkout, path)), { recursive: true });
    writeFileSync(join(checkout, path), text);
  };
  const buildsAgain = (action = () => {}) => {
    const make = vi.fn(action);
    update({ ...library, folder: 'build' }, checkout, make);
    return make.mock.calls.length > 0;
  };
  write('src/a.ts', 'first');
  expect(buildsAgain()).toBe(true);
  return { checkout, write, buildsAgain };
}

test.each([
  ['src/a.ts', true],
  ['src/new/b.ts', true],
  ['vite.config.ts', true],
  ['docs/lessons/01/en.md', true],
  ['node_modules/.package-lock.json', true],
  ['test/a.test.ts', false],
  ['dist/cli.js', false],
])('a change of %s makes the build stale: %s', (path, isStale) => {
  const { write, buildsAgain } = builtCheckout();
  write(path, 'other');
  expect([buildsAgain(), buildsAgain()]).toEqual([isStale, false]);
});

test('renaming a file makes the build stale', () => {
  const { checkout, buildsAgain } = builtCheckout();
  renameSync(join(checkout, 'src/a.ts'), join(checkout, 'src/b.ts'));
  expect(buildsAgain()).toBe(true);
});

test('a build that failed is not used, even after the change is undone', () => {
  const { write, buildsAgain } = builtCheckout();
  write('src/a.ts', 'broken');
  expect(() => buildsAgain(() => expect.unreachable('no build'))).toThrow('no build');
  write('src/a.ts', 'first');
  expect(buildsAgain()).toBe(true);
});

test('a build during which a file changed is not used again', () => {
  const { write, buildsAgain } = builtCheckout();
  write('src/a.ts', 'second');
  buildsAgain(() => write('src/a.ts', 'third'));
  write('src/a.ts', 'second');
  expect(buildsAgain()).toBe(true);
});

test('only slow tests need a build', () => {
  const folder = join(root, 'test');
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name));
  const quick = files.filter((file) => /(?<!\.slow)\.test\.ts$/.test(file));
  expect(quick.filter((file) => buildsFor([file]).length > 0)).toEqual([]);
  expect(buildsFor(files.filter((file) => file.endsWith('.slow.test.ts')))).toContain(library);
});
