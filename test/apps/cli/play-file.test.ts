// `swarmlab play --html` checks a lesson before it writes the file.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { writePlayground } from '../../../src/apps/cli/play-file.ts';
import { folderWith } from '../../tools/project/folders.ts';

const block = (kind: string, ...lines: string[]) => [`\`\`\`${kind}`, ...lines, '```'].join('\n');

test('a lesson whose setup fails is refused, with the line of the command', async () => {
  const lesson = [
    '# Week 1',
    block('sh', 'lab cluster --managers 1 --workers 0', 'docker service scale web=2'),
    '## Look',
    block('sh', 'docker node ls'),
  ].join('\n\n');
  const folder = folderWith({ 'week1.md': lesson });
  const target = join(folder, 'class.html');
  await expect(writePlayground(target, [join(folder, 'week1.md')], {})).rejects.toThrow(
    /week1.md:5: the setup of the lesson fails with seed 1: the command fails with exit code 1.*web/s,
  );
  expect(existsSync(target)).toBe(false);
});
