// Lets Node.js import the TypeScript sources itself: `node --import ./test/support/strip-types.js`.
//
// Vitest's module runner takes several times as long to load them, and turns each use of an import into a
// getter call. tsx wraps each closure in a call that sets its name, which slows the simulation down.
//
// Results are cached under the hash of everything that they depend on, so processes and checkouts can share them.

import { createHash, randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire, register } from 'node:module';
import { basename, dirname, join, relative, resolve } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { isMainThread } from 'node:worker_threads';

// Node.js loads this file a second time, in the thread that runs the hook.
if (isMainThread) {
  // Node.js 26 warns about `register`, and Node.js 20 does not have its successor.
  process.noDeprecation = true;
  register(import.meta.url);
  process.noDeprecation = false;
}

const thisFile = fileURLToPath(import.meta.url);
const root = resolve(thisFile, '../../..');
const cache = join(root, 'node_modules/.cache/strip-types');
const folders = ['../../src/', '../../site/', '../'].map((path) => new URL(path, import.meta.url).href);

const hash = (...texts) => createHash('sha256').update(texts.join('\0')).digest('hex');

function compilerHash() {
  const vite = createRequire(import.meta.url).resolve('vite/package.json');
  const rolldown = createRequire(vite).resolve('rolldown/package.json');
  return hash(...[thisFile, vite, rolldown].map((file) => readFileSync(file, 'utf8')));
}

const settingsHashes = new Map();

/** The hash of the compiler, and of each tsconfig.json from the root down to `folder`. */
function settingsHash(folder) {
  if (!settingsHashes.has(folder)) {
    const inherited = folder === root ? compilerHash() : settingsHash(dirname(folder));
    const config = join(folder, 'tsconfig.json');
    settingsHashes.set(
      folder,
      existsSync(config) ? hash(inherited, readFileSync(config, 'utf8')) : inherited,
    );
  }
  return settingsHashes.get(folder);
}

async function transform(text, path) {
  const { transformWithOxc } = await import('vite');
  const { code, map } = await transformWithOxc(text, path, { sourcemap: true });
  const portableMap = { ...map, sources: [basename(path)], sourcesContent: undefined };
  const inlineMap = Buffer.from(JSON.stringify(portableMap)).toString('base64');
  return `${code}\n//# sourceMappingURL=data:application/json;base64,${inlineMap}`;
}

async function cachedTransform(path) {
  const text = readFileSync(path, 'utf8');
  const entry = join(cache, hash(settingsHash(dirname(path)), relative(root, path), text));
  if (!existsSync(entry)) {
    // Renaming is atomic, so no other process reads half an entry.
    const draft = `${entry}.${randomUUID()}`;
    mkdirSync(cache, { recursive: true });
    writeFileSync(draft, await transform(text, path));
    try {
      renameSync(draft, entry);
    } catch (error) {
      // Windows cannot replace an entry that another process has just written, and is reading.
      if (!existsSync(entry)) throw error;
      rmSync(draft);
    }
  }
  return readFileSync(entry, 'utf8');
}

/** @type {import('node:module').LoadHook} */
export async function load(url, context, nextLoad) {
  const isOurs = folders.some((folder) => url.startsWith(folder));
  if (!isOurs || !/\.tsx?(?:\?|$)/.test(url)) return nextLoad(url, context);
  return { format: 'module', source: await cachedTransform(fileURLToPath(url)), shortCircuit: true };
}
