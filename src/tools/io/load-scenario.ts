// Loads the scenarios that a TypeScript or JavaScript module exports.

import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { createRequire, Module } from 'node:module';
import { dirname, join, relative, resolve } from 'node:path';
import process from 'node:process';
import type { Scenario } from '../../lab/api/scenario.ts';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { isObject } from '../../simulation/model/is-record.ts';
import { locationIn } from './source-location.ts';

/** @throws ScenarioFailure if the file is missing, fails to load, or exports no scenario */
export function loadScenarios(file: string): readonly Scenario[] {
  const path = resolve(file);
  if (!existsSync(path) || !statSync(path).isFile()) {
    throw new ScenarioFailure(`${file}: there is no such file`);
  }
  if (!/\.[cm]?[jt]s$/.test(path)) {
    const remedy = /\.[cm]?[jt]s$/i.test(path)
      ? ': write the extension in lower case'
      : ', and a bash script ends in .sh or starts with #!/bin/bash';
    throw new ScenarioFailure(`${file}: a scenario is a .ts or .js module${remedy}`);
  }
  let module: unknown;
  const { stackTraceLimit } = Error;
  try {
    // In newer versions of Node.js, the loader's own frames push the file out of the default ten.
    Error.stackTraceLimit = Math.max(stackTraceLimit, 50);
    module = load(path);
  } catch (error) {
    throw new ScenarioFailure(testFileProblem(file, path) ?? loadFailure(file, path, error));
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
  // The export of a CommonJS module, of an ES module, or of an ES module that was compiled to CommonJS.
  const defaultExport = defaultOf(module);
  for (const found of [module, defaultExport, defaultOf(defaultExport)]) {
    if (isScenario(found)) return [found];
    if (isScenarios(found)) return found;
  }
  throw new ScenarioFailure(
    `${file}: does not export a scenario: its default export must be an object with title (text), cluster (object) and script (function), or an array of them`,
  );
}

/** vitest cannot be imported outside its own runner, and its error is about module formats. */
function testFileProblem(file: string, path: string): string | undefined {
  if (!/^[^/*\n]*\bfrom ['"]vitest['"]/m.test(readFileSync(path, 'utf8'))) return undefined;
  return `${file}: it imports vitest, so it is a test and not a scenario: run it with \`npx vitest run ${file}\``;
}

/** Checks for a byte order mark. */
function isUtf16(path: string): boolean {
  const mark = readFileSync(path).toString('latin1', 0, 2);
  return mark === '\xff\xfe' || mark === '\xfe\xff';
}

/**
 * Loads the module at `path`. JavaScript goes to Node.js first, because tsx takes longer to load than a small
 * scenario takes to run. tsx handles TypeScript, and JavaScript that Node.js rejects: files that import
 * TypeScript, mix `import` with `require`, or omit extensions.
 */
function load(path: string): unknown {
  if (isUtf16(path)) throw new Error('Node.js cannot read UTF-16: save the file as UTF-8');
  const requireHere = createRequire(import.meta.url);
  // Bun and Deno load TypeScript themselves, and lack hooks that tsx needs.
  if ('bun' in process.versions || 'deno' in process.versions) return requireHere(path);
  if (path.endsWith('js')) {
    try {
      return path.endsWith('.js') ? loadJavaScript(path, requireHere) : requireHere(path);
    } catch (error) {
      if (!isLoaderError(error)) throw error;
    }
  }
  const tsx: Tsx = requireHere('tsx/cjs/api');
  // By itself, tsx takes the tsconfig.json of the current folder. That one remains the fallback.
  const tsconfig = process.env.TSX_TSCONFIG_PATH ? undefined : nearestTsconfig(dirname(path));
  const own = tsconfig && tsconfig !== nearestTsconfig(resolve('.')) ? loaderWith(tsx, tsconfig) : undefined;
  let notFound: Error | undefined;
  for (const loader of own ? [own, tsx] : [tsx]) {
    try {
      // import() would lose the line numbers of a file outside a `"type": "module"` package.
      return loader.require(path, import.meta.url);
    } catch (error) {
      if (!(error instanceof Error && 'code' in error && error.code === 'MODULE_NOT_FOUND')) throw error;
      notFound ??= error;
    }
  }
  throw notFound;
}

type Tsx = typeof import('tsx/cjs/api');
type Loader = { require(path: string, from: string): unknown };

/** By the path of their tsconfig.json. */
const loaders = new Map<string, Loader>();

/** Undefined if the tsconfig.json is invalid, which tsx also ignores in the current folder. */
function loaderWith(tsx: Tsx, tsconfig: string): Loader | undefined {
  // The CommonJS API of tsx has no option for this.
  process.env.TSX_TSCONFIG_PATH = tsconfig;
  try {
    const loader = loaders.get(tsconfig) ?? tsx.register({ namespace: `swarmlab${loaders.size}` });
    loaders.set(tsconfig, loader);
    return loader;
  } catch {
    return undefined;
  } finally {
    delete process.env.TSX_TSCONFIG_PATH;
  }
}

function nearestTsconfig(folder: string): string | undefined {
  const path = join(folder, 'tsconfig.json');
  if (existsSync(path)) return path;
  return dirname(folder) === folder ? undefined : nearestTsconfig(dirname(folder));
}

/** Treats a file with `export` as an ES module, even if `npm init` has set `"type": "commonjs"`. */
function loadJavaScript(path: string, requireHere: NodeJS.Require): unknown {
  const text = readFileSync(path, 'utf8');
  const module: Module & { _compile?(text: string, path: string, format: 'module'): void } = new Module(path);
  if (module._compile === undefined || !/^\s*export\b/m.test(text)) return requireHere(path);
  module._compile(text, path, 'module');
  return module.exports;
}

/** An ES module has used a name of CommonJS. Only newer versions of Node.js add "in ES module scope". */
const commonJsNameError = /^(?:require|module|exports|__filename|__dirname) is not defined\b/;

/** Whether Node.js failed to load a module, as opposed to the module throwing when it ran. */
function isLoaderError(error: unknown): boolean {
  return (
    error instanceof SyntaxError ||
    (error instanceof Error &&
      (commonJsNameError.test(error.message) ||
        ('code' in error && /^(?:ERR_|MODULE_NOT_FOUND$)/.test(String(error.code)))))
  );
}

/** A one-line message with the location. Further lines of a loader's message are dropped. */
function loadFailure(file: string, path: string, error: unknown): string {
  const [first = '', ...others] = (error instanceof Error ? error.message : String(error)).split('\n');
  // esbuild reports a syntax error as PATH:LINE:COLUMN: ERROR: TEXT, and counts columns from 0.
  const [, reported, line, column, syntax] = /^(.*?):(\d+):(\d+): ERROR: (.*)$/.exec(others[0] ?? '') ?? [];
  if (reported !== undefined && syntax !== undefined) {
    // tsx passes a.mjs to esbuild as a.js.
    const candidates = ['', 'm', 'c'].map((letter) => reported.replace(/(?=[jt]s$)/, letter));
    const source = candidates.find((each) => existsSync(each)) ?? reported;
    const real = realpathSync(path);
    const name = source === real ? file : join(dirname(file), relative(dirname(real), source));
    const reason = syntax.startsWith('Top-level await')
      ? 'a scenario cannot use `await` at the top level: use a synchronous call, such as readFileSync'
      : syntax;
    return `${name}:${line}:${Number(column) + 1}: cannot be loaded: ${reason}`;
  }
  const location = error instanceof Error ? locationIn(path, error.stack) : undefined;
  return `${file}${location === undefined ? '' : `:${location}`}: cannot be loaded: ${first}`;
}

function defaultOf(value: unknown): unknown {
  return isObject(value) ? value.default : undefined;
}

function isScenarios(value: unknown): value is readonly Scenario[] {
  return Array.isArray(value) && value.length > 0 && value.every(isScenario);
}

function isScenario(value: unknown): value is Scenario {
  return (
    isObject(value) &&
    typeof value.title === 'string' &&
    isObject(value.cluster) &&
    typeof value.script === 'function'
  );
}
