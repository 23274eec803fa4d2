// Loads the scenarios of a file. Part of the rim: reads the disk.

import { existsSync, readFileSync, statSync } from 'node:fs';
import { createRequire, Module } from 'node:module';
import { resolve } from 'node:path';
import { ScenarioFailure } from '../base/failure.ts';
import type { Scenario } from '../lab/scenario.ts';
import { placeIn } from './source-location.ts';

/** @throws ScenarioFailure in one sentence: no such file, not a scenario, an error while it was read */
export function loadScenarios(file: string): readonly Scenario[] {
  const path = resolve(file);
  if (!existsSync(path) || !statSync(path).isFile()) {
    throw new ScenarioFailure(`${file}: there is no such file`);
  }
  if (!/\.[cm]?[jt]s$/.test(path)) {
    throw new ScenarioFailure(`${file}: a scenario is a .ts or .js module`);
  }
  let module: unknown;
  try {
    module = load(path);
  } catch (error) {
    throw new ScenarioFailure(loadFailure(file, path, error));
  }
  // As a CommonJS module has it, as an ES module has it, and as one has it that was made into the other.
  const once = defaultOf(module);
  for (const found of [module, once, defaultOf(once)]) {
    if (isScenario(found)) return [found];
    if (isScenarios(found)) return found;
  }
  throw new ScenarioFailure(
    `${file}: does not export a scenario: its default export must be an object with title (text), cluster (object) and script (function), or an array of them`,
  );
}

/** By the mark at its beginning. */
function isUtf16(path: string): boolean {
  const mark = readFileSync(path).toString('latin1', 0, 2);
  return mark === '\xff\xfe' || mark === '\xfe\xff';
}

/**
 * The module at `path`. Node.js itself loads JavaScript. tsx, which takes longer to load than a small scenario takes to run, is for
 * TypeScript, and for JavaScript that only tsx understands: that imports TypeScript, has `import` beside `require`, leaves out extensions.
 */
function load(path: string): unknown {
  if (isUtf16(path)) throw new Error('Node.js reads no UTF-16: save the file as UTF-8');
  const requireHere = createRequire(import.meta.url);
  if (path.endsWith('js')) {
    try {
      return path.endsWith('.js') ? loadJavaScript(path, requireHere) : requireHere(path);
    } catch (error) {
      if (!isOfTheLoader(error)) throw error;
    }
  }
  const tsx: typeof import('tsx/cjs/api') = requireHere('tsx/cjs/api');
  // Not import(): of a file outside of a package of modules, that way tells no lines.
  return tsx.require(path, import.meta.url);
}

/** A file with `export` is an ES module, also where `npm init` has written `"type": "commonjs"`, by which Node.js would refuse it. */
function loadJavaScript(path: string, requireHere: NodeJS.Require): unknown {
  const text = readFileSync(path, 'utf8');
  const module: Module & { _compile?(text: string, path: string, format: 'module'): void } = new Module(path);
  if (module._compile === undefined || !/^\s*export\b/m.test(text)) return requireHere(path);
  module._compile(text, path, 'module');
  return module.exports;
}

/** Whether Node.js could not load a module, as against an error that the module threw when it ran. */
function isOfTheLoader(error: unknown): boolean {
  return (
    error instanceof SyntaxError ||
    (error instanceof Error &&
      (/ in ES module scope/.test(error.message) ||
        ('code' in error && /^(?:ERR_|MODULE_NOT_FOUND$)/.test(String(error.code)))))
  );
}

/** One line with the place; loaders add lines that are about themselves. */
function loadFailure(file: string, path: string, error: unknown): string {
  const [first = '', ...others] = (error instanceof Error ? error.message : String(error)).split('\n');
  // What esbuild says of a syntax error: PATH:LINE:COLUMN: ERROR: TEXT.
  const [, syntaxPlace, syntax] = /:(\d+:\d+): ERROR: (.*)$/.exec(others[0] ?? '') ?? [];
  const place = syntaxPlace ?? (error instanceof Error ? placeIn(path, error.stack) : undefined);
  return `${file}${place === undefined ? '' : `:${place}`}: cannot be loaded: ${syntax ?? first}`;
}

function defaultOf(value: unknown): unknown {
  return typeof value === 'object' && value !== null && 'default' in value ? value.default : undefined;
}

function isScenarios(value: unknown): value is readonly Scenario[] {
  return Array.isArray(value) && value.length > 0 && value.every(isScenario);
}

function isScenario(value: unknown): value is Scenario {
  return (
    typeof value === 'object' &&
    value !== null &&
    'title' in value &&
    typeof value.title === 'string' &&
    'cluster' in value &&
    typeof value.cluster === 'object' &&
    value.cluster !== null &&
    'script' in value &&
    typeof value.script === 'function'
  );
}
