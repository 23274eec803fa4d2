// `npm start` must never run a build that is older than the sources.

import { mkdirSync, mkdtempSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { isBuildCurrent } from '../../bundling/current-build.js';

test('a build is current only if it began after the last change of a source, whatever date that has', () => {
  const root = mkdtempSync(join(tmpdir(), 'swarmlab-build-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const folder of ['src/lab', 'dist']) mkdirSync(join(root, folder), { recursive: true });
  const [source, build] = [join(root, 'src/lab/a.ts'), join(root, 'dist/cli.js')];
  writeFileSync(source, '');
  for (const path of ['src/lab/a.ts', 'src/lab', 'src']) utimesSync(join(root, path), 0, 0);
  expect(isBuildCurrent(root)).toBe(false);

  const changedAt = statSync(source).ctimeMs / 1_000;
  writeFileSync(build, '');
  utimesSync(build, 0, changedAt + 3_600);
  expect(isBuildCurrent(root)).toBe(true);
  utimesSync(build, 0, changedAt - 1);
  expect(isBuildCurrent(root)).toBe(false);
});
