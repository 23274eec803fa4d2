// Lets Node.js import the TypeScript sources itself: `node --import ./test/strip-types.js`.
//
// Vitest's module runner takes several times as long to load them, and turns each use of an import into a
// getter call. tsx wraps each closure in a call that sets its name, which slows the simulation down.

import { readFileSync } from 'node:fs';
import { register } from 'node:module';
import { fileURLToPath } from 'node:url';
import { isMainThread } from 'node:worker_threads';

// Node.js loads this file a second time, in the thread that runs the hook.
if (isMainThread) register(import.meta.url);

const folders = ['../src/', '../test/'].map((path) => new URL(path, import.meta.url).href);

/** @type {import('node:module').LoadHook} */
export async function load(url, context, nextLoad) {
  const isOurs = folders.some((folder) => url.startsWith(folder));
  if (!isOurs || !/\.tsx?$/.test(url)) return nextLoad(url, context);
  const { transformWithOxc } = await import('vite');
  const path = fileURLToPath(url);
  const { code, map } = await transformWithOxc(readFileSync(path, 'utf8'), path, { sourcemap: true });
  const inlineMap = Buffer.from(JSON.stringify({ ...map, sourcesContent: undefined })).toString('base64');
  const source = `${code}\n//# sourceMappingURL=data:application/json;base64,${inlineMap}`;
  return { format: 'module', source, shortCircuit: true };
}
