// Saving, sharing and opening worlds and files.

import { fileText } from '../../../../lab/base/file-text.ts';
import { maxFileLength, type UserFile } from '../../protocol.ts';
import { pictureSvg, toPng } from '../diagram/export-image.ts';
import { isLocalPage } from '../one-file/save.ts';
import { isDialogOpen, showLink } from '../panels/dialogs.tsx';
import { texts } from '../texts/texts.ts';
import { chapterText } from './chapters.ts';
import { download } from './download.ts';
import { draft, editPasted, kindOf, leaveReplay, saveDraft, writeFiles } from './editor.ts';
import { isLessonLink, lessonToShare, withLessons } from './lesson.ts';
import { notify } from './notices.ts';
import { openWorld } from './open-world.ts';
import { pace, terminal } from './preferences.ts';
import { isIdle } from './terminals.ts';
import { shownView } from './views.ts';
import { askFile } from './worker-link.ts';
import { speed } from './world.ts';

/** Larger files are not read. */
const maxMegabytes = 200;

const extensions = { plan: 'json', script: 'sh', session: 'session' } as const;

export async function save(as: keyof typeof extensions): Promise<void> {
  const file = await askFile(as);
  if ('refused' in file) notify({ what: 'refused', why: file.refused });
  else download(`swarm.${extensions[as]}`, new Blob([file.text], { type: 'text/plain' }));
}

export async function savePicture(as: 'svg' | 'png'): Promise<void> {
  const svg = pictureSvg(chapterText.value);
  if (svg === undefined) return;
  download(`swarm.${as}`, as === 'svg' ? new Blob([svg.text], { type: 'image/svg+xml' }) : await toPng(svg));
}

/** Copies a link to the lesson that is being played, or else to the world as it is now. */
export async function share(): Promise<void> {
  if (lessonToShare.value !== undefined) return await copyLink(lessonToShare.value);
  const file = await askFile('link');
  if ('refused' in file) {
    notify({ what: 'refused', why: file.refused });
    return;
  }
  await copyLink(`#${file.text}`);
}

/** Copies the page's address with another fragment. It includes the view, except for a lesson, whose step sets it. */
export async function copyLink(fragment: string): Promise<void> {
  const address = new URL(fragment, location.href);
  if (isLessonLink(fragment)) address.searchParams.delete('view');
  else address.searchParams.set('view', shownView.value);
  const link = address.href;
  const lesson = isLessonLink(fragment) ? fragment : undefined;
  try {
    await navigator.clipboard.writeText(link);
    notify({ what: 'copied', lesson, isLocal: isLocalPage() });
  } catch {
    // The clipboard is not available in some frames or without HTTPS, so the user copies the link.
    showLink(link, lesson);
  }
}

/** Whether a file replaces the world. Such files are JSON: plans, sessions and the output of `docker inspect`. */
function isWorld({ name, text }: UserFile): boolean {
  if (/\.ya?ml$/i.test(name)) return false;
  return /\.(?:json|session)$/i.test(name) || /^\s*(?:\{|\[\s*\{)/.test(text);
}

function isLesson({ name }: UserFile): boolean {
  return /\.(?:md|markdown)$/i.test(name);
}

/** @returns the file, or why it cannot be opened */
async function read(chosen: File): Promise<UserFile | string> {
  const [t, { name }] = [texts.value, chosen];
  if (chosen.size > maxMegabytes * 1_000_000) return t.tooLarge(name, maxMegabytes);
  const file = { name, text: fileText(new Uint8Array(await chosen.arrayBuffer())) };
  if (isLesson(file) || isWorld(file)) return file;
  if (file.text.length > maxFileLength || file.text.includes('\0'))
    return t.notEditable(name, maxFileLength / 1_000);
  return { name, text: file.text.replaceAll('\r\n', '\n') };
}

/**
 * Opens a world and lessons, writes the other files to the machines, and shows the first stack file or script.
 * If one of them cannot be read, none is opened.
 */
async function open(chosen: Iterable<File>): Promise<void> {
  const contents = await Promise.all([...chosen].map(read));
  const reason = contents.find((content) => typeof content === 'string');
  if (reason !== undefined) return notify({ what: 'damaged', reason });
  const all = contents.filter((content) => typeof content !== 'string');
  const world = all.findLast((file) => !isLesson(file) && isWorld(file));
  const others = all.filter((file) => !isLesson(file) && !isWorld(file));
  // If the user has paused, time stays paused.
  const newSpeed = speed.value === 0 ? 0 : pace.value;
  if (world !== undefined && !(await openWorld({ kind: 'file', ...world }, newSpeed))) return;
  for (const lesson of all.filter(isLesson)) withLessons(({ openFile }) => openFile(lesson));
  const first = others.find((file) => kindOf(file) !== 'other') ?? others[0];
  if (first === undefined || !(await saveDraft())) return;
  await leaveReplay();
  if (await writeFiles(others)) draft.value = { ...first, of: first.name };
}

export function chooseFile(): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.multiple = true;
  input.addEventListener('change', () => void open(input.files ?? []));
  input.click();
}

/** Opens a stack file or script that is pasted on the page, or at an idle prompt. */
export function openPasted(): void {
  const onPaste = (event: ClipboardEvent) => {
    const within = (selector: string) =>
      event.target instanceof Element && event.target.closest(selector) !== null;
    if (within('.xterm') ? !isIdle(terminal.value) : isDialogOpen() || within('input, textarea')) return;
    if (!editPasted(event.clipboardData?.getData('text/plain') ?? '')) return;
    event.preventDefault();
    event.stopPropagation();
  };
  addEventListener('paste', onPaste, { capture: true });
}

/** Opens files that are dropped on the page. */
export function openDropped(): void {
  const over = (isOver: boolean) => {
    document.documentElement.classList.toggle('dropping', isOver);
  };
  addEventListener('dragover', (event) => {
    if (event.dataTransfer?.types.includes('Files') !== true) return;
    event.preventDefault();
    over(true);
  });
  addEventListener('dragleave', (event) => {
    if (event.relatedTarget === null) over(false);
  });
  addEventListener('drop', (event) => {
    over(false);
    const files = event.dataTransfer?.files ?? [];
    if (files.length === 0) return;
    event.preventDefault();
    void open(files);
  });
}
