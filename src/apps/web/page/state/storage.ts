// Stores the world and its branches for a reload. It uses IndexedDB, because localStorage blocks the page and
// holds only 5 MB. Each tab has its own world; a new tab starts with the one that the user changed last.

import { computed, effect } from '@preact/signals';
import type { WorldSource } from '../../protocol.ts';
import { beforeReload, forReload, nextSerial } from './before-reload.ts';
import { notify } from './notices.ts';
import { replace } from './replace.ts';
import { askFile } from './worker-link.ts';
import { branches, end, files, marks } from './world.ts';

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
  /** The serial number of the last change that the stored world includes. */
  readonly at: number;
  readonly text: string;
  /** When the user last changed it, in milliseconds; 0 if never. A world also changes while it only runs. */
  readonly workedAt: number;
  /** The fingerprint of the world that the page's file or server has offered, if any. */
  readonly given?: string | undefined;
}

export interface RestoredWorld extends StoredWorld {
  /** Whether this tab has stored it. */
  readonly isOwn: boolean;
}

/** A short hash, which shows after a reload whether the page offers the same world as before. */
export function fingerprintOf(world: WorldSource): string {
  const text = JSON.stringify(world);
  let hash = 0;
  for (let i = 0; i < text.length; i++) hash = (Math.imul(hash, 31) + text.charCodeAt(i)) | 0;
  return `${text.length} ${hash}`;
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

/** Holds the ID under which the tab has last stored a world. */
const tabKey = 'swarmlab.tab';
/** `crypto.randomUUID` does not exist on plain HTTP. */
const newTab = crypto.getRandomValues(new Uint32Array(4)).join('-');

/** The ID of this tab survives a reload. A duplicated tab gets a new one, or both would overwrite one world. */
function tab(): string {
  return (beforeReload.wasLeft && sessionStorage.getItem(tabKey)) || newTab;
}

/** Releases before 2.0 stored no `workedAt`. */
async function allStored(db: IDBDatabase): Promise<readonly StoredWorld[]> {
  const all: readonly (Omit<StoredWorld, 'workedAt'> & Partial<StoredWorld>)[] = await done(
    db.transaction(store).objectStore(store).getAll(),
  );
  return all
    .map((each) => ({ workedAt: each.at, ...each }))
    .sort((a, b) => b.workedAt - a.workedAt || b.at - a.at);
}

/** Set in the tab's storage when the next load of the page must not restore a world. */
const freshKey = 'swarmlab.fresh';

/** Reloads the page with a new swarm. The stored world is replaced once the new one is saved. */
export function restartFresh(): void {
  const apply = (): void => {
    try {
      sessionStorage.setItem(freshKey, 'true');
    } catch {
      // Without storage there is no stored world either.
    }
    location.reload();
  };
  void replace(async () => {
    const stored = await lastWorld();
    return { loss: stored?.isOwn && stored.workedAt > 0 ? { what: 'swarm' } : undefined, apply };
  });
}

/** Whether the user has chosen a new swarm in place of one that did not open. */
export function isFreshStart(): boolean {
  try {
    return sessionStorage.getItem(freshKey) !== null;
  } catch {
    return false;
  }
}

/** The stored world of this tab, or else the one changed last; undefined if there is none or storage is not available. */
export async function lastWorld(): Promise<RestoredWorld | undefined> {
  try {
    const all = await withDatabase(allStored);
    const own = all.find((each) => each.tab === sessionStorage.getItem(tabKey));
    const stored = own ?? all[0];
    return stored && { ...stored, isOwn: own !== undefined };
  } catch {
    return undefined;
  }
}

async function write(db: IDBDatabase, world: StoredWorld): Promise<void> {
  const old = (await allStored(db)).filter((each) => each.tab !== world.tab).slice(maxWorlds - 1);
  const transaction = db.transaction(store, 'readwrite');
  const worlds = transaction.objectStore(store);
  for (const each of old) worlds.delete(each.tab);
  worlds.put(world);
  sessionStorage.setItem(tabKey, world.tab);
  // A full disk aborts the transaction after its requests have succeeded.
  await new Promise((resolve, reject) => {
    transaction.addEventListener('complete', resolve);
    transaction.addEventListener('abort', () => reject(transaction.error));
  });
  sessionStorage.removeItem(freshKey);
}

/**
 * Stores the world soon after each change, and when the page is hidden or shown.
 * @param lastWorkedAt the `workedAt` of the world that is open
 * @param given the fingerprint of the world that the page offers
 */
export function keepWorlds(lastWorkedAt: number, given: string | undefined): void {
  let timer = 0;
  let isFailing = false;
  let workedAt = lastWorkedAt;
  const save = async () => {
    clearTimeout(timer);
    timer = 0;
    try {
      const at = nextSerial();
      const file = await askFile('page');
      if ('refused' in file) return;
      // "Start over" counts too, so that a new tab does not bring back a copy of the discarded swarm.
      if (workedAt === 0 ? file.hasWork : forReload.unsaved.length > 0) workedAt = at;
      await withDatabase((db) => write(db, { tab: tab(), at, text: file.text, workedAt, given }));
      forReload.unsaved = forReload.unsaved.filter(({ serial }) => serial > at);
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
    marks.value;
    end.value;
    if (timer === 0) timer = window.setTimeout(queueSave, saveInterval);
  });
  const lines = computed(() => marks.value.timelineEvents.filter(({ what }) => what === 'line').length);
  effect(() => {
    lines.value;
    clearTimeout(timer);
    timer = window.setTimeout(queueSave, lineDelay);
  });
  // A new world, a new branch and an edited file are stored immediately.
  effect(() => {
    branches.value;
    files.value;
    queueSave();
  });
  // Other tabs may have displaced the world of a hidden one.
  addEventListener('visibilitychange', queueSave);
}
