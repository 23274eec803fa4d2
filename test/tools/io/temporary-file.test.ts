import { readdirSync, utimesSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { saveTemporary } from '../../../src/tools/io/temporary-file.ts';
import { folderWith } from '../project/folders.ts';

test('saving a page removes our old pages, and no other file', () => {
  const temporary = folderWith({ empty: '' });
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, temporary);
  onTestFinished(() => void vi.unstubAllEnvs());
  const page = '<!doctype html><footer>Simulated by swarmlab';
  const [old, recent] = [saveTemporary('old', page, 'html'), saveTemporary('recent', page, 'html')];
  const renamed = join(dirname(old), 'keep.html');
  writeFileSync(renamed, page);
  const others = [renamed, saveTemporary('script', 'true', 'sh'), saveTemporary('foreign', '<p>', 'html')];
  for (const path of [old, ...others]) utimesSync(path, 0, 0);

  const added = saveTemporary('new', page, 'html');
  expect(new Set(readdirSync(dirname(old)))).toEqual(
    new Set([recent, added, ...others].map((path) => basename(path))),
  );
});
