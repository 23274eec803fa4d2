// Stores the world and its branches for a reload. It uses IndexedDB, because localStorage blocks the page and
// holds only 5 MB. Each tab has its own world; a new tab starts with the newest.

import { computed, effect } from '@preact/signals';
import { forReload, writeForReload } from './before-reload.ts';
import { notify } from './notices.ts';
import { askFile } from './worker-link.ts';
import { branches, end, files, marks, speed } from './world.ts';

const database = 'swarmlab';
const store = 'worlds';
/** The number of tabs whose worlds are kept. */
const maxWorlds = 8;
/** The interval between saves while something changes, in milliseconds. */
const saveInterval = 4_000;
/** The delay after a typed line, so that the lines of a paste are saved together. */
const lineDelay = 200;

interface StoredWorld {
  readonly tab: string;
  readonly at: number;
  readonly text: string;
}

/** An open connection would hold memory, and keep other tabs from upgrading or deleting the database. */
async function withDatabase<T>(use: (db: IDBDatabase) => Promise<T>): Promise<T> {
  const request = indexedDB.open(database, 1);
  request.addEventListener('upgradeneeded', () =>
    request.result.createObjectStore(store, { keyPath: 'tab' }),
  );
  const db = await done(request);
  return use(db).finally(() => db.close());
}

function done<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.addEventListener('success', () => resolve(request.result));
    request.addEventListener('error', () => reject(request.error));
  });
}

/** The ID of this tab. It survives a reload. `crypto.randomUUID` does not exist on plain HTTP. */
function tab(): string {
  const name = sessionStorage.getItem('swarmlab.tab') ?? crypto.getRandomValues(new Uint32Array(4)).join('-');
  sessionStorage.setItem('swarmlab.tab', name);
  return name;
}

async function allStored(db: IDBDatabase): Promise<readonly StoredWorld[]> {
  const all: readonly StoredWorld[] = await done(db.transaction(store).objectStore(store).getAll());
  return [...all].sort((a, b) => b.at - a.at);
}

/** Set in the tab's storage when the next load of the page must not restore a world. */
const freshKey = 'swarmlab.fresh';
let isStartingFresh = false;

/** Reloads the page with a new swarm. The stored world is replaced once the new one is saved. */
export function restartFresh(): void {
  isStartingFresh = true;
  try {
    sessionStorage.setItem(freshKey, 'true');
  } catch {
    // Without storage there is no stored world either.
  }
  location.reload();
}

/** The stored world of this tab, or else the newest one; undefined if there is none or storage is not available. */
export async function lastWorld(): Promise<string | undefined> {
  try {
    if (sessionStorage.getItem(freshKey) !== null) return undefined;
    const all = await withDatabase(allStored);
    return (all.find((each) => each.tab === tab()) ?? all[0])?.text;
  } catch {
    return undefined;
  }
}

async function write(db: IDBDatabase, text: string): Promise<void> {
  const old = (await allStored(db)).slice(maxWorlds);
  const transaction = db.transaction(store, 'readwrite');
  const worlds = transaction.objectStore(store);
  for (const each of old) worlds.delete(each.tab);
  worlds.put({ tab: tab(), at: Date.now(), text } satisfies StoredWorld);
  // A full disk aborts the transaction after its requests have succeeded.
  await new Promise((resolve, reject) => {
    transaction.addEventListener('complete', resolve);
    transaction.addEventListener('abort', () => reject(transaction.error));
  });
  sessionStorage.removeItem(freshKey);
}

/** Stores the world soon after each change, and when the page is hidden. */
export function keepWorlds(): void {
  let timer = 0;
  let isFailing = false;
  const save = async () => {
    clearTimeout(timer);
    timer = 0;
    try {
      const included = forReload.unsaved.length;
      const file = await askFile('page');
      if ('text' in file) await withDatabase((db) => write(db, file.text));
      forReload.unsaved.splice(0, included);
      isFailing = false;
    } catch {
      // Storage is full or not available, as in some private windows. The page works without it.
      if (!isFailing) notify({ what: 'not saved' });
      isFailing = true;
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
    if (timer === 0 && end.peek() > 0) timer = window.setTimeout(queueSave, saveInterval);
  });
  const lines = computed(() => marks.value.timelineEvents.filter(({ what }) => what === 'line').length);
  effect(() => {
    if (lines.value === 0) return;
    clearTimeout(timer);
    timer = window.setTimeout(queueSave, lineDelay);
  });
  // An edited file is stored immediately.
  effect(() => {
    if (files.value.length > 0) queueSave();
  });
  addEventListener('pagehide', () => {
    forReload.pausedAt = speed.value === 0 ? end.value : undefined;
    if (!isStartingFresh) writeForReload();
  });
  addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'hidden') queueSave();
  });
}
