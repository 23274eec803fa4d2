// The playground as one HTML file. It holds the built files of the served page, each compressed, and a loader.
// The command line and the page both write it with these functions.

import type { UserFile } from '../protocol.ts';

/** The build writes this file beside the page. */
export const manifestName = 'one-file.json';

export interface Manifest {
  /** The HTML with the loader and the licenses. */
  readonly shell: string;
  /** The names of the scripts and the style sheet in `assets/`. */
  readonly assets: readonly string[];
}

export interface Archive extends Pick<Manifest, 'shell'> {
  /** The compressed assets, by name. */
  readonly assets: Readonly<Record<string, string>>;
}

/** What a file opens on: a plan or saved session, or the fragment of a link to a lesson. */
export type FileStart =
  | { readonly world: UserFile | OwnScenario; readonly isPaused: boolean }
  | { readonly lesson: string };

/** A teacher's lesson. Its `name` is unique among those of a page, and names it in a link. */
export interface OwnLesson extends UserFile {
  readonly title: string;
  /** The name of its progress. */
  readonly key: string;
  readonly seed?: string | undefined;
  readonly zh?: Pick<OwnLesson, 'title' | 'text'> | undefined;
}

/** A teacher's plan or saved session. */
export interface OwnScenario extends UserFile {
  readonly title: string;
  /** The title in Chinese. */
  readonly zh?: string | undefined;
}

/** What a file lists before the course and the included scenarios. A single scenario is stored only as its start. */
export interface OwnFiles {
  readonly lessons: readonly OwnLesson[];
  readonly scenarios: readonly OwnScenario[];
}

/** The IDs of the elements that hold the file's data. */
export const dataIds = {
  archive: 'file-archive',
  start: 'file-start',
  own: 'file-own',
  licenses: 'file-licenses',
} as const;

/** @param read returns a file of the built page */
export async function archiveOf(read: (path: string) => Promise<string>): Promise<Archive> {
  const { shell, assets }: Manifest = JSON.parse(await read(manifestName));
  const entries = assets.map(async (name) => [name, await compress(await read(`assets/${name}`))] as const);
  return { shell, assets: Object.fromEntries(await Promise.all(entries)) };
}

/** The user's text is only in `start` and `own`, whose base64 cannot contain markup. */
export async function oneFileHtml(archive: Archive, start?: FileStart, own?: OwnFiles): Promise<string> {
  const element = (id: string, text: string): string =>
    `<script type="text/plain" id="${id}">${text}</script>\n`;
  const packed = async (id: string, value: object | undefined): Promise<string> =>
    value === undefined ? '' : element(id, await compress(JSON.stringify(value)));
  const data =
    (await packed(dataIds.start, start)) +
    (await packed(dataIds.own, own)) +
    element(dataIds.archive, JSON.stringify(archive).replaceAll('<', '\\u003c'));
  return archive.shell.replace('</body>', (end) => data + end);
}

/** How many bytes are passed as the arguments of one call. */
const sliceLength = 8192;

/** Returns gzip in base64. Unlike the content of a link, the text may have any size. */
async function compress(text: string): Promise<string> {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream('gzip'));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  let binary = '';
  for (let i = 0; i < bytes.length; i += sliceLength)
    binary += String.fromCharCode(...bytes.subarray(i, i + sliceLength));
  return btoa(binary);
}

export function decompress(data: string): Promise<string> {
  const binary = atob(data);
  const bytes = new Uint8Array(binary.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i);
  return new Response(new Response(bytes).body?.pipeThrough(new DecompressionStream('gzip'))).text();
}
