// Rewrites the imports of the built modules, so that the playground runs from one HTML file. There the modules have
// blob URLs, against which no relative URL resolves. An import map would solve that, but workers have none. The name of
// a module ends in a hash, so the patterns below match nothing else.

const staticImport = /\b(from|import)\s*["']\.\/([\w.-]+-[\w-]{8}\.js)["']/g;
const dynamicImport = /\bimport\(["'`]\.\/([\w.-]+-[\w-]{8}\.js)["'`]\)/g;
const importList = /\bimport\s*(?:\{([^{}]*)\}\s*from\s*)?["']\.\/([\w.-]+-[\w-]{8}\.js)["']/g;
const exportList = /\bexport\s*\{([^{}]*)\};?\s*$/;
const workerUrl = /\bnew URL\(["'`]([\w.-]+-[\w-]{8}\.js)["'`]/g;

/** The global function that takes the place of `import()`. Its argument is the name of a module. */
export const importerName = 'swarmlabImport';

/** The modules that need a URL before this one can get its own. */
export function staticImports(code: string): readonly string[] {
  return Array.from(code.matchAll(staticImport), ([, , name = '']) => name);
}

/**
 * Points a module's imports at `urls` and at the global importer. The URL of a worker's module becomes `asset:NAME`.
 * @param urls the URLs of the static imports, by module name
 */
export function linked(code: string, urls: ReadonlyMap<string, string>): string {
  return code
    .replace(staticImport, (_, keyword: string, name: string) => `${keyword}"${urls.get(name)}"`)
    .replace(dynamicImport, `${importerName}("$1")`)
    .replace(workerUrl, 'new URL("asset:$1"');
}

/**
 * Converts a module to a function that returns its exports, for a worker that cannot import blob URLs. Importers get
 * copies of the exported values, so no module may assign to an export later.
 */
export function asFunction(code: string): () => Promise<unknown> {
  const body = code
    .replace(
      importList,
      (_, list = '', name) => `const{${list.replaceAll(' as ', ':')}}=await ${importerName}("${name}")`,
    )
    .replace(exportList, (_, list) => `return{${list.replace(/([\w$]+) as ([\w$]+)/g, '$2:$1')}}`)
    .replace(dynamicImport, `${importerName}("$1")`)
    .replace(/\bimport\.meta\b/g, 'importMeta');
  return new Function('importMeta', `"use strict";return async()=>{${body}\n}`)({});
}

/**
 * Checks during the build that all modules can be rewritten. A new bundler or import could otherwise break the HTML
 * file unnoticed, because the served page would still work.
 * @throws Error if the modules import each other in a cycle, or refer to each other in an unknown way
 */
export function checkLinkable(modules: ReadonlyMap<string, string>): void {
  const checked = new Set<string>();
  const check = (name: string, path: readonly string[]): void => {
    if (path.includes(name)) throw new Error(`chunks import each other: ${[...path, name].join(', ')}`);
    if (checked.has(name)) return;
    const code = modules.get(name) ?? '';
    for (const imported of staticImports(code)) check(imported, [...path, name]);
    const rest = code.replace(staticImport, '').replace(dynamicImport, '').replace(workerUrl, '');
    const missed = [...modules.keys()].find((other) => rest.includes(other));
    if (missed !== undefined) throw new Error(`${name} refers to ${missed} in a way that cannot be linked`);
    if (name.endsWith('.js')) asFunction(code);
    checked.add(name);
  };
  for (const name of modules.keys()) check(name, []);
}
