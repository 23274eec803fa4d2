// Windows refuses with EPERM to touch a file that another process has open or is deleting.

import fs, { readdirSync, readFileSync, rmSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { withFileLock } from '../../../src/tools/io/file-lock.ts';
import { replaceFile } from '../../../src/tools/io/replace-file.ts';
import { folderWith } from '../project/folders.ts';

beforeEach(() => {
  vi.spyOn(fs, 'renameSync');
  vi.spyOn(fs, 'statSync');
  syncBuiltinESMExports();
});
afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

function refuse(): never {
  throw Object.assign(new Error('EPERM: operation not permitted'), { code: 'EPERM' });
}

test('a file is replaced once its reader has closed it', () => {
  const path = join(folderWith({ 'saved.json': 'old' }), 'saved.json');
  vi.mocked(fs.renameSync).mockImplementationOnce(refuse);
  replaceFile(path, 'new');
  expect(readFileSync(path, 'utf8')).toBe('new');
});

test('a lasting refusal is an error, and leaves the file as it was', () => {
  const folder = folderWith({ 'saved.json': 'old' });
  vi.mocked(fs.renameSync).mockImplementation(refuse);
  expect(() => replaceFile(join(folder, 'saved.json'), 'new')).toThrow('EPERM');
  expect(readdirSync(folder).map((name) => readFileSync(join(folder, name), 'utf8'))).toEqual(['old']);
});

test('the lock is taken once the claim of another process has been deleted', () => {
  const folder = folderWith({ '.swarmlab-lock-other': '' });
  const ownClaim = fs.statSync(folder);
  vi.mocked(fs.statSync)
    .mockReturnValueOnce(ownClaim)
    .mockImplementationOnce((otherClaim) => {
      rmSync(otherClaim);
      refuse();
    });
  expect(withFileLock(join(folder, 'saved.json'), () => 'done')).toBe('done');
});
