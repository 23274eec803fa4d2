// The only inline script of the playground as one file. It unpacks each module when it is first imported.
// It also starts each worker, as a classic script, because Chromium refuses module workers to a page from a file.

import { type Archive, dataIds, decompress } from '../../one-file/format.ts';
import { importerName, linked, staticImports } from '../../one-file/link-modules.ts';

interface Program {
  /** The name of the module to run. */
  readonly entry: string;
  readonly assets: Archive['assets'];
  /** The text of this script. */
  readonly loader: string;
}

/** bundling/one-file.ts defines the names of these assets. */
declare const PAGE: { readonly entry: string; readonly style: string };
/** A worker's script defines this before the loader. */
declare const WORKER: Program;

function scriptUrl(...parts: string[]): string {
  return URL.createObjectURL(new Blob(parts, { type: 'text/javascript;charset=utf-8' }));
}

function cached<T>(make: (key: string) => T): (key: string) => T {
  const known = new Map<string, T>();
  return (key) => {
    const value = known.get(key) ?? make(key);
    known.set(key, value);
    return value;
  };
}

function run({ entry, assets, loader }: Program): Promise<unknown> {
  // A worker that starts a copy of itself needs a new blob: in Chromium it cannot read that of the page.
  const workerScript = cached((url) => {
    const program: Program = { entry: url === location.href ? entry : new URL(url).pathname, assets, loader };
    return scriptUrl(`const WORKER = ${JSON.stringify(program)};`, loader);
  });
  const urlOf = cached(async (name): Promise<string> => {
    const code = await decompress(assets[name] ?? '');
    const urls = await Promise.all(
      staticImports(code).map(async (each) => [each, await urlOf(each)] as const),
    );
    return scriptUrl(linked(code, new Map(urls)));
  });
  const importModule = async (name: string): Promise<unknown> => import(/* @vite-ignore */ await urlOf(name));
  Object.assign(globalThis, { [importerName]: importModule });
  if (typeof Worker !== 'undefined')
    globalThis.Worker = class extends Worker {
      constructor(url: string | URL, options?: WorkerOptions) {
        super(workerScript(String(url)), { ...options, type: 'classic' });
      }
    };
  return importModule(entry);
}

async function runPage(loader: string): Promise<void> {
  const { assets }: Archive = JSON.parse(document.getElementById(dataIds.archive)?.textContent ?? '');
  const style = document.createElement('style');
  style.textContent = await decompress(assets[PAGE.style] ?? '');
  document.head.append(style);
  await run({ entry: PAGE.entry, assets, loader });
}

/** Holds messages back until the module listens, as a browser does for a module worker. */
async function runWorker(): Promise<void> {
  const held: unknown[] = [];
  const hold = (event: MessageEvent): void => {
    event.stopImmediatePropagation();
    held.push(event.data);
  };
  addEventListener('message', hold);
  await run(WORKER);
  removeEventListener('message', hold);
  for (const data of held) dispatchEvent(new MessageEvent('message', { data }));
}

if (typeof document === 'undefined') runWorker().catch(reportError);
else {
  const loader = document.currentScript?.textContent ?? '';
  addEventListener('DOMContentLoaded', () => void runPage(loader));
}
