// Saving the world and opening it again.

import { fileText } from '../../../base/file-text.ts';
import type { WorldSource } from '../../protocol.ts';
import { pictureSvg, toPng } from '../diagram/export-image.ts';
import { showLink } from '../panels/dialogs.tsx';
import { texts } from '../texts/texts.ts';
import { forget } from './explanation.ts';
import { notify } from './notices.ts';
import { askFile, tell } from './worker-link.ts';

/** Larger files are none of ours, megabytes. */
const largest = 200;

const endings = { plan: 'json', script: 'sh', session: 'session' } as const;

function download(name: string, content: Blob): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(content);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
}

export async function save(as: keyof typeof endings): Promise<void> {
  const file = await askFile(as);
  if ('refused' in file) notify({ what: 'refused', why: file.refused });
  else download(`swarm.${endings[as]}`, new Blob([file.text], { type: 'text/plain' }));
}

export function saveSession(): Promise<void> {
  return save('session');
}

export async function savePicture(as: 'svg' | 'png'): Promise<void> {
  const svg = pictureSvg();
  if (svg === undefined) return;
  download(`swarm.${as}`, as === 'svg' ? new Blob([svg.text], { type: 'image/svg+xml' }) : await toPng(svg));
}

/** Copies a link to the world as it is now. */
export async function share(): Promise<void> {
  const file = await askFile('link');
  if ('refused' in file) {
    notify({ what: 'refused', why: file.refused });
    return;
  }
  const link = `${location.href.replace(/#.*/, '')}#${file.text}`;
  try {
    await navigator.clipboard.writeText(link);
    notify({ what: 'copied' });
  } catch {
    // The page may be embedded, or not be served securely: then the visitor copies it.
    showLink(link);
  }
}

export function begin(world: WorldSource): void {
  forget();
  tell({ kind: 'begin', world });
}

export async function open(file: File): Promise<void> {
  if (file.size > largest * 1_000_000) {
    notify({ what: 'damaged', reason: texts.value.tooLarge(file.name, largest) });
    return;
  }
  begin({ kind: 'file', name: file.name, text: fileText(new Uint8Array(await file.arrayBuffer())) });
}

/** Lets the visitor choose a file. */
export function chooseFile(): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.addEventListener('change', () => {
    const file = input.files?.[0];
    if (file !== undefined) void open(file);
  });
  input.click();
}

/** Opens what is dropped on the page. */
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
    const file = event.dataTransfer?.files[0];
    if (file === undefined) return;
    event.preventDefault();
    void open(file);
  });
}
