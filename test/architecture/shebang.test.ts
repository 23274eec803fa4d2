// BusyBox's env, as in Alpine images, has no -S, so the first line of a command cannot pass options to Node.js.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

test.each(['src/cli.ts', 'src/apps/serve/lab-client.ts'])('%s starts with a portable shebang', (path) => {
  expect(readFileSync(path, 'utf8').split('\n')[0]).toBe('#!/usr/bin/env node');
});
