// The page's entry point. The world runs in a worker.

import type { Frame, ToPage, WorldSource } from '../protocol.ts';
import { fileStart, readOwnFiles } from './one-file/contents.ts';
import { start, take } from './start.tsx';
import { startWorker } from './start-worker.ts';
import { beforeReload } from './state/before-reload.ts';
import { begin } from './state/begin.ts';
import { firstWorld } from './state/first-world.ts';
import { isLessonLink, withLessons } from './state/lesson.ts';
import { notify } from './state/notices.ts';
import { pace, slowElections } from './state/preferences.ts';
import { present } from './state/presentation.ts';
import { keepWorlds, lastWorld } from './state/storage.ts';
import { openNamedView } from './state/views.ts';
import { tell } from './state/worker-link.ts';
import { speed, swarm } from './state/world.ts';

/** The first frame of `firstWorld`. vite.web.config.ts defines it, from bundling/first-frame.json. */
declare const FIRST_FRAME: Frame;

/** The world in the URL's fragment. The fragment is removed, so that a reload restores the user's later changes. */
function worldOfAddress(): WorldSource | undefined {
  const { hash } = location;
  if (hash.length < 2 || isLessonLink(hash)) return undefined;
  history.replaceState(null, '', location.href.replace(/#.*/, ''));
  return { kind: 'link', text: hash };
}

function followLessonLink(): void {
  const { hash } = location;
  if (isLessonLink(hash)) withLessons(({ openLink }) => openLink(hash));
}

async function firstOf({ open, watched, live }: DOMStringMap): Promise<WorldSource> {
  // A server names its own world in a data attribute.
  if (live !== undefined) return { kind: 'live', address: new URL(live, location.href).href };
  if (open !== undefined) {
    const name = decodeURIComponent(open.replace(/.*\//, ''));
    const text = await (await fetch(open)).text();
    return { kind: 'file', name, text, watched: watched && JSON.parse(decodeURIComponent(watched)) };
  }
  const text = await lastWorld();
  return text === undefined ? firstWorld : { kind: 'file', name: 'page', text };
}

async function play(root: HTMLElement): Promise<void> {
  /** The speed before a link was opened. It is restored if the link cannot be read. */
  let before = 0;
  const worker = startWorker();
  worker.addEventListener('message', ({ data }: MessageEvent<ToPage>) => {
    take(data);
    // If the first world cannot be opened, start the default one.
    if (data.kind !== 'notice' || (data.notice.what !== 'damaged' && data.notice.what !== 'newer')) return;
    if (swarm.value === undefined) {
      begin(firstWorld);
      followLessonLink();
    }
    if (before > 0) tell({ kind: 'speed', speed: before });
    before = 0;
  });
  worker.addEventListener('error', ({ message }) => notify({ what: 'broken', text: message }));
  start(root, worker);
  const linked = worldOfAddress();
  await readOwnFiles();
  const given = linked === undefined ? await fileStart() : undefined;
  // After a reload, the address has the step that the learner has reached.
  if (given !== undefined && 'lesson' in given && !isLessonLink(location.hash))
    history.replaceState(null, '', given.lesson);
  const packed = given !== undefined && 'world' in given ? given : undefined;
  const world: WorldSource = packed
    ? { kind: 'file', ...packed.world }
    : (linked ?? (await firstOf(root.dataset)));
  if (world === firstWorld && !isLessonLink(location.hash)) take({ kind: 'frame', frame: FIRST_FRAME });
  tell({ kind: 'slow-elections', on: slowElections.value });
  // A link opens paused, at exactly the moment that was shared.
  if (linked !== undefined) before = pace.value;
  const isSandbox =
    (linked ?? packed) === undefined &&
    !isLessonLink(location.hash) &&
    (root.dataset.open ?? root.dataset.live) === undefined;
  const pausedAt = isSandbox ? beforeReload.pausedAt : undefined;
  const isPaused =
    linked !== undefined || packed?.isPaused || 'paused' in root.dataset || pausedAt !== undefined;
  // The speed comes first, because a world with a violation pauses.
  tell({ kind: 'speed', speed: isPaused ? 0 : pace.value });
  begin(world);
  if (isSandbox) for (const line of beforeReload.unsaved) tell(line);
  if (pausedAt !== undefined) tell({ kind: 'catch-up', to: pausedAt });
  keepWorlds();
  if ('present' in root.dataset) present();
  followLessonLink();
  addEventListener('hashchange', () => {
    followLessonLink();
    const world = worldOfAddress();
    if (world === undefined) return;
    before = speed.value;
    openNamedView();
    begin(world);
    tell({ kind: 'speed', speed: 0 });
  });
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
