// Keeps the world and its branches for a reload, in IndexedDB: a session may have more than the 5 MB that localStorage takes, and writing
// there would stop the page. Each tab has its own; a new tab begins with the newest.

import { effect } from '@preact/signals';
import { askFile } from './worker-link.ts';
import { branches, end, files, marks } from './world.ts';

const database = 'swarmlab';
const store = 'worlds';
/** Worlds of so many tabs are kept. */
const most = 8;
/** How often the world is kept while something happens, milliseconds. */
const pause = 4_000;

interface Kept {
  readonly tab: string;
  readonly at: number;
  readonly text: string;
}

function opened(): Promise<IDBDatabase> {
  const request = indexedDB.open(database, 1);
  request.addEventListener('upgradeneeded', () =>
    request.result.createObjectStore(store, { keyPath: 'tab' }),
  );
  return done(request);
}

function done<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.addEventListener('success', () => resolve(request.result));
    request.addEventListener('error', () => reject(request.error));
  });
}

/** The name of this tab, which outlives a reload. */
function tab(): string {
  const name = sessionStorage.getItem('swarmlab.tab') ?? crypto.randomUUID();
  sessionStorage.setItem('swarmlab.tab', name);
  return name;
}

async function allKept(db: IDBDatabase): Promise<readonly Kept[]> {
  const all: readonly Kept[] = await done(db.transaction(store).objectStore(store).getAll());
  return [...all].sort((a, b) => b.at - a.at);
}

/** Set in the tab's storage when the next load of the page must not restore a world. */
const freshKey = 'swarmlab.fresh';

/** Reloads the page with a new swarm. The stored world is replaced once the new one is saved. */
export function restartFresh(): void {
  try {
    sessionStorage.setItem(freshKey, 'true');
  } catch {
    // Without storage there is no stored world either.
  }
  location.reload();
}

/** The text of the world that this tab had, or that any had last; undefined if there is none, or nothing may be kept. */
export async function lastWorld(): Promise<string | undefined> {
  try {
    if (sessionStorage.getItem(freshKey) !== null) return undefined;
    const all = await allKept(await opened());
    return (all.find((each) => each.tab === tab()) ?? all[0])?.text;
  } catch {
    return undefined;
  }
}

async function keep(text: string): Promise<void> {
  const db = await opened();
  const old = (await allKept(db)).slice(most);
  const worlds = db.transaction(store, 'readwrite').objectStore(store);
  for (const each of old) worlds.delete(each.tab);
  await done(worlds.put({ tab: tab(), at: Date.now(), text } satisfies Kept));
  sessionStorage.removeItem(freshKey);
}

/** Keeps the world from now on: soon after a change, and when the page is left. */
export function keepWorlds(): void {
  let timer = 0;
  const save = async () => {
    clearTimeout(timer);
    timer = 0;
    try {
      const file = await askFile('page');
      if ('text' in file) await keep(file.text);
    } catch {
      // Storage is not available, as in some private windows. The page works without it.
    }
  };
  // One save at a time, so that an older world never overwrites a newer one.
  let saved = Promise.resolve();
  const queueSave = () => {
    saved = saved.then(save);
  };
  effect(() => {
    branches.value;
    marks.value;
    end.value;
    if (timer === 0 && end.peek() > 0) timer = window.setTimeout(queueSave, pause);
  });
  // An edited file is stored immediately.
  effect(() => {
    if (files.value.length > 0) queueSave();
  });
  addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'hidden') queueSave();
  });
}
