// The playground's entry point. It starts the worker that runs the simulation, and opens a world: that of a link, the
// one that the page's file or server offers, the one stored in the browser, or the default.

import type { Frame, ToPage, WorldSource } from '../protocol.ts';
import { fileStart, readOwnFiles } from './one-file/contents.ts';
import { start, take } from './start.tsx';
import { startWorker } from './start-worker.ts';
import { beforeReload, forReload, writeForReload } from './state/before-reload.ts';
import { firstWorld } from './state/first-world.ts';
import { isLessonLink, withLessons } from './state/lesson.ts';
import { notify } from './state/notices.ts';
import { openWorld } from './state/open-world.ts';
import { currentPlace, repeatChanges, returnBesideLesson, returnTo } from './state/place.ts';
import { pace, slowElections } from './state/preferences.ts';
import { present } from './state/presentation.ts';
import { fingerprintOf, isFreshStart, keepWorlds, lastWorld, type RestoredWorld } from './state/storage.ts';
import { openNamedView } from './state/views.ts';
import { tell } from './state/worker-link.ts';
import { branches } from './state/world.ts';

/** The first frame of `firstWorld`. vite.web.config.ts defines it, from bundling/first-frame.json. */
declare const FIRST_FRAME: Frame;

/** A world to open, and the speed at which it starts. */
interface Opening {
  readonly world: WorldSource;
  readonly speed: number;
}

/**
 * The world in the URL's fragment. It opens paused, at exactly the moment that was shared. The fragment is
 * removed, so that a reload restores the user's later changes.
 */
function takeLink(): Opening | undefined {
  const { hash } = location;
  if (hash.length < 2 || isLessonLink(hash)) return undefined;
  history.replaceState(null, '', location.href.replace(/#.*/, ''));
  return { world: { kind: 'link', text: hash }, speed: 0 };
}

function followLessonLink(): void {
  const { hash } = location;
  if (isLessonLink(hash)) withLessons(({ openLink }) => openLink(hash));
}

/** The world that is packed into the page's HTML file, or that the server names in a data attribute. */
async function givenWorld(
  { open, watched, live, paused }: DOMStringMap,
  hasLink: boolean,
): Promise<Opening | undefined> {
  const packed = await fileStart();
  if (packed !== undefined && 'world' in packed)
    return { world: { kind: 'file', ...packed.world }, speed: packed.isPaused ? 0 : pace.value };
  // Open the packed lesson, unless the address has a link. After a reload, that link has the step the learner reached.
  if (packed !== undefined && !hasLink && !isLessonLink(location.hash))
    history.replaceState(null, '', packed.lesson);
  const speed = paused === undefined ? pace.value : 0;
  if (live !== undefined)
    return { world: { kind: 'live', address: new URL(live, location.href).href }, speed };
  if (open === undefined) return undefined;
  const name = decodeURIComponent(open.replace(/.*\//, ''));
  const text = await (await fetch(open)).text();
  return {
    world: { kind: 'file', name, text, watched: watched && JSON.parse(decodeURIComponent(watched)) },
    speed,
  };
}

/**
 * Opens the stored world where the user has left it, or else the default world.
 * @returns when the user last changed it, or 0. If a new swarm replaces a world that did not open, the current time
 */
async function restore(stored: RestoredWorld | undefined): Promise<number> {
  if (isFreshStart()) return await startAgain();
  const { place, unsaved } = beforeReload;
  // A new tab shows another tab's world, so `place` and `unsaved` do not apply to it.
  const isReload = place !== undefined && (stored === undefined || stored.isOwn);
  if (stored === undefined && !isReload && !isLessonLink(location.hash))
    take({ kind: 'frame', frame: FIRST_FRAME });
  const world: WorldSource =
    stored === undefined ? firstWorld : { kind: 'file', name: 'page', text: stored.text };
  if (!(await openWorld(world, isReload ? 0 : pace.value))) return await startAgain();
  // Do not record the opening of this world as an unsaved change, because a reload starts from it anyway.
  forReload.unsaved = forReload.unsaved.filter(({ message }) => message.kind !== 'begin');
  if (isReload) {
    repeatChanges(unsaved.filter(({ serial }) => serial > (stored?.at ?? 0)));
    if (isLessonLink(location.hash)) returnBesideLesson(place);
    else returnTo(place);
  }
  return stored?.workedAt ?? 0;
}

async function startAgain(): Promise<number> {
  await openWorld(firstWorld);
  return Date.now();
}

async function play(root: HTMLElement): Promise<void> {
  const worker = startWorker();
  worker.addEventListener('message', ({ data }: MessageEvent<ToPage>) => take(data));
  worker.addEventListener('error', ({ message }) => notify({ what: 'broken', text: message }));
  start(root, worker);
  tell({ kind: 'slow-elections', on: slowElections.value });
  const linked = takeLink();
  const isLive = linked === undefined && root.dataset.live !== undefined;
  // Store neither a server's live world nor a link that is opened in an iframe, which shares the storage of its tab.
  const isStored = !isLive && (linked === undefined || self === top);
  let isOpen = false;
  addEventListener('pagehide', () => {
    if (!isStored) return;
    // If the world is still opening, pass on the place and the changes that the previous page load left.
    if (isOpen) forReload.place = currentPlace();
    else
      Object.assign(forReload, {
        place: beforeReload.place,
        unsaved: [...beforeReload.unsaved, ...forReload.unsaved],
      });
    writeForReload();
  });
  await readOwnFiles();
  const given = await givenWorld(root.dataset, linked !== undefined);
  // The code of lessons loads while the world opens.
  if (isLessonLink(location.hash)) withLessons();
  const stored = isStored && !isFreshStart() ? await lastWorld() : undefined;
  const fingerprint = given && fingerprintOf(given.world);
  const wanted = linked ?? (stored?.isOwn && stored.given === fingerprint ? undefined : given);
  // The tab's own work is restored first, so that it is still there if the new world is damaged or declined.
  const hasWork = stored?.isOwn === true && (stored.workedAt > 0 || beforeReload.unsaved.length > 0);
  const isNew = wanted !== undefined && !hasWork && (await openWorld(wanted.world, wanted.speed));
  const workedAt = isNew ? 0 : await restore(stored);
  if (isNew && 'present' in root.dataset) present();
  isOpen = true;
  if (isStored) keepWorlds(workedAt, fingerprint);
  if (isLive)
    addEventListener('beforeunload', (event) => {
      if (branches.value.length > 1) event.preventDefault();
    });
  followLessonLink();
  const followLink = async (link: Opening | undefined): Promise<boolean> => {
    const hasOpened = link !== undefined && (await openWorld(link.world, link.speed));
    if (hasOpened) openNamedView();
    return hasOpened;
  };
  addEventListener('hashchange', () => {
    followLessonLink();
    void followLink(takeLink());
  });
  // The address may also have changed while the world was opening.
  const isReplaced = await followLink(takeLink() ?? (hasWork ? wanted : undefined));
  if (isReplaced && 'present' in root.dataset) present();
}

document.getElementById('not-started')?.remove();
const root = document.getElementById('page');
if (root !== null) {
  if (typeof Worker === 'undefined' || typeof DecompressionStream === 'undefined') {
    root.classList.add('no-world');
    start(root, { postMessage() {} });
    notify({ what: 'no workers' });
  } else void play(root);
}
