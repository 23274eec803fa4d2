// Loads the scenarios that a TypeScript or JavaScript module exports.

import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { createRequire, Module } from 'node:module';
import { dirname, join, relative, resolve } from 'node:path';
import process from 'node:process';
import type { Scenario } from '../../lab/api/scenario.ts';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { utf16Of } from '../../lab/base/file-text.ts';
import { isObject } from '../../simulation/model/is-record.ts';
import { errorCode } from './replace-file.ts';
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
  const { stackTraceLimit, prepareStackTrace } = Error;
  try {
    // In newer versions of Node.js, the loader's own frames push the file out of the default ten.
    Error.stackTraceLimit = Math.max(stackTraceLimit, 50);
    // Vitest's formatter of stacks lacks the source maps of tsx.
    Object.assign(Error, { prepareStackTrace: undefined });
    module = load(path);
  } catch (error) {
    throw new ScenarioFailure(testFileProblem(file, path) ?? loadFailure(file, path, error));
  } finally {
    Object.assign(Error, { stackTraceLimit, prepareStackTrace });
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

function load(path: string): unknown {
  if (utf16Of(readFileSync(path))) throw new Error('Node.js cannot read UTF-16: save the file as UTF-8');
  // Failures name a line of the scenario long after tsx, which would turn source maps off again, is unregistered.
  process.setSourceMapsEnabled(true);
  const tsxPath = createRequire(import.meta.url).resolve('tsx/cjs/api');
  // Jest's `createRequire` ignores tsx, and `tsx.require` takes a.ts in place of the a.js beside it. For a file in
  // node_modules, tsx never does that.
  const importer = Object.assign(new Module(tsxPath), { filename: tsxPath });
  const { extensions }: NodeJS.Require = importer.require('node:module').createRequire(tsxPath);
  const nodeLoader = extensions['.js'];
  const unregister = registerTsx(importer.require(tsxPath), nearestTsconfig(dirname(path)));
  const tsxLoaders = { '.js': extensions['.js'], '.mjs': extensions['.mjs'] };
  for (const [extension, tsxLoader] of Object.entries(tsxLoaders))
    extensions[extension] = (module, file) => {
      try {
        tsxLoader?.(module, file);
      } catch (error) {
        // tsx turns the imports of a package into calls of `require`, which cannot load a dependency that has only
        // an `import` export. Node.js loads that package as an ES module.
        if (errorCode(error) !== 'ERR_PACKAGE_PATH_NOT_EXPORTED' || !file.includes('node_modules'))
          throw error;
        nodeLoader(module, file);
      }
    };
  try {
    // import() would lose the line numbers of a file outside a `"type": "module"` package.
    return importer.require(path);
  } finally {
    Object.assign(extensions, tsxLoaders);
    unregister();
  }
}

/** Registers the tsx loader. @param tsconfig default: the tsconfig.json of the current folder */
function registerTsx(tsx: typeof import('tsx/cjs/api'), tsconfig: string | undefined): () => void {
  const { env } = process;
  // The CommonJS API of tsx has no option for this. A user's own value of the variable wins.
  process.env = { TSX_TSCONFIG_PATH: tsconfig, ...env };
  try {
    return tsx.register();
  } catch {
    // Retry without the scenario's tsconfig.json, which may extend a package that is not installed.
    process.env = env;
    return tsx.register();
  } finally {
    process.env = env;
  }
}

function nearestTsconfig(folder: string): string | undefined {
  const path = join(folder, 'tsconfig.json');
  if (existsSync(path)) return path;
  return dirname(folder) === folder ? undefined : nearestTsconfig(dirname(folder));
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
