// A plan as a short text, for the part of an address after `#`, which no server sees. Part of the rim: browsers and Node.js compress in
// streams.

import { ScenarioFailure } from '../../base/failure.ts';
import type { Plan } from './plan.ts';

/** What a link holds. It may come from anybody: `checkPlan` looks at the plan before it is played. */
export interface PlanLink {
  readonly plan: Plan;
  /** The digest at the end of the run; another one here means that this release plays the plan differently. */
  readonly digest: string;
  /** The version of swarmlab that made the link. */
  readonly release: string;
}

/** A link that was made in a form that this release does not know. */
export class NewerLink extends ScenarioFailure {
  readonly release: string;

  constructor(release: string) {
    super(
      `the link was made by swarmlab ${release} and in a newer form: open it with that release or a later one`,
    );
    this.release = release;
  }
}

/** The version of the form: `1~RELEASE~DATA`. */
const version = 1;
/** Characters of a link: programs that show or send addresses cut longer ones short. */
const mostCharacters = 32_000;
/** Characters of what is in it, which may be a thousand times as large as the link. */
const mostContent = 4 * 1024 * 1024;

/** @throws ScenarioFailure for a plan that is too large for a link */
export async function linkText({ plan, digest, release }: PlanLink): Promise<string> {
  const bytes = await through(
    new TextEncoder().encode(JSON.stringify({ digest, plan })),
    new CompressionStream('deflate'),
  );
  let binary = '';
  for (const byte of bytes) binary += String.fromCharCode(byte);
  const data = btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  const text = `${version}~${release}~${data}`;
  if (text.length <= mostCharacters) return text;
  throw new ScenarioFailure(
    `the plan is too large for a link: it would have ${text.length} characters, and ${mostCharacters} pass everywhere; send it as a file`,
  );
}

/** @param text with or without the `#` before it @throws ScenarioFailure in one sentence, a `NewerLink` for a form that came later */
export async function readLink(text: string): Promise<PlanLink> {
  if (text.length > 2 * mostCharacters)
    throw new ScenarioFailure('the link is too large: no plan makes such a link');
  // Programs write ~ in their own way, and take the end of a sentence for a part of the address.
  const plain = text
    .replace(/^#/, '')
    .replace(/%7e/gi, '~')
    .replace(/[^\w-]+$/, '');
  const [, form, by = '', data = ''] = /^(\d{1,4})~([\w.+-]{1,40})~([\w-]+)$/.exec(plain) ?? [];
  if (form === undefined) throw damaged();
  if (Number(form) > version) throw new NewerLink(by);
  const { digest, plan } = await contentOf(data);
  return { plan, digest, release: by };
}

async function contentOf(data: string): Promise<Omit<PlanLink, 'release'>> {
  try {
    const binary = atob(data.replaceAll('-', '+').replaceAll('_', '/'));
    const bytes = Uint8Array.from(binary, (character) => character.charCodeAt(0));
    const unpacked = await through(bytes, new DecompressionStream('deflate'));
    return JSON.parse(new TextDecoder().decode(unpacked));
  } catch (error) {
    if (error instanceof ScenarioFailure) throw error;
    throw damaged();
  }
}

function damaged(): ScenarioFailure {
  return new ScenarioFailure('the link is damaged or cut short: copy the whole of it again');
}

/** All that comes out of a stream that bytes are put into. @throws ScenarioFailure when it is too much */
async function through(
  bytes: Uint8Array<ArrayBuffer>,
  { readable, writable }: CompressionStream | DecompressionStream,
): Promise<Uint8Array> {
  const writer = writable.getWriter();
  // What is wrong with it, the reader is told.
  const written = writer
    .write(bytes)
    .then(() => writer.close())
    .catch(() => {});
  const reader = readable.getReader();
  const pieces: Uint8Array[] = [];
  let length = 0;
  for (;;) {
    const { done, value } = await reader.read();
    if (done) break;
    pieces.push(value);
    length += value.length;
    if (length > mostContent) {
      await reader.cancel();
      throw new ScenarioFailure('the link is too large: what is in it is no plan');
    }
  }
  await written;
  const all = new Uint8Array(length);
  let at = 0;
  for (const piece of pieces) {
    all.set(piece, at);
    at += piece.length;
  }
  return all;
}
