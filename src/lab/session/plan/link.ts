// Encodes a plan as a URL fragment, which browsers never send to a server. The functions are asynchronous
// because browsers and Node.js both compress through streams.

import { concat, textOfCodes } from '../../../simulation/model/encoding/bytes.ts';
import { ScenarioFailure } from '../../base/failure.ts';
import type { Plan } from './plan.ts';

/** The content of a link. It is untrusted: validate the plan with `checkPlan` before running it. */
export interface PlanLink {
  readonly plan: Plan;
  /** The digest at the end of the run. A mismatch means that this release runs the plan differently. */
  readonly digest: string;
  /** The version of swarmlab that made the link. */
  readonly release: string;
  /** For a finding of the stack check, what the page highlights. The page validates it. */
  readonly watched?: unknown;
}

/** The link uses a newer format than this release can read. */
export class NewerLink extends ScenarioFailure {
  readonly release: string;

  constructor(release: string) {
    super(
      `the link was made by swarmlab ${release} in a newer format: open it with that release or a later one`,
    );
    this.release = release;
  }
}

/** The version of the link format, `1~RELEASE~DATA`. */
const version = 1;
/** The maximum length of a link. Programs that display or send URLs truncate longer ones. */
const maxLinkLength = 32_000;
/** The maximum size of the content in bytes. Decompression can expand a link a thousandfold. */
const maxContentBytes = 4 * 1024 * 1024;

/** @throws ScenarioFailure for a plan that is too large for a link */
export async function linkText({ plan, digest, release, watched }: PlanLink): Promise<string> {
  const data = await packText(JSON.stringify({ digest, plan, watched }));
  const text = `${version}~${release}~${data}`;
  if (text.length <= maxLinkLength) return text;
  throw new ScenarioFailure(
    `the plan is too large for a link: it needs ${text.length} characters and the limit is ${maxLinkLength}; send it as a file`,
  );
}

/**
 * @param text the fragment, with or without the leading `#`
 * @throws NewerLink if the link has a newer format
 * @throws ScenarioFailure if it is damaged or too large
 */
export async function readLink(text: string): Promise<PlanLink> {
  if (text.length > 2 * maxLinkLength)
    throw new ScenarioFailure('the link is too large: swarmlab never creates links this long');
  // Some programs percent-encode `~`, or include trailing punctuation in the URL.
  const plain = text
    .replace(/^#/, '')
    .replace(/%7e/gi, '~')
    .replace(/[^\w-]+$/, '');
  const [, format, madeBy = '', data = ''] = /^(\d{1,4})~([\w.+-]{1,40})~([\w-]+)$/.exec(plain) ?? [];
  if (format === undefined) throw damaged();
  if (Number(format) > version) throw new NewerLink(madeBy);
  const { digest, plan, watched } = await contentOf(data);
  return { plan, digest, release: madeBy, watched };
}

async function contentOf(data: string): Promise<Omit<PlanLink, 'release'>> {
  try {
    return JSON.parse(await unpackText(data));
  } catch (error) {
    if (error instanceof ScenarioFailure) throw error;
    throw damaged();
  }
}

/** Compresses text into characters that a URL can hold. */
export async function packText(text: string): Promise<string> {
  const bytes = await pipeThrough(new TextEncoder().encode(text), new CompressionStream('deflate'));
  return btoa(textOfCodes(bytes)).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Rejects if the data is damaged or too large. */
export async function unpackText(data: string): Promise<string> {
  const binary = atob(data.replaceAll('-', '+').replaceAll('_', '/'));
  const bytes = Uint8Array.from(binary, (character) => character.charCodeAt(0));
  return new TextDecoder().decode(await pipeThrough(bytes, new DecompressionStream('deflate')));
}

function damaged(): ScenarioFailure {
  return new ScenarioFailure('the link is damaged or truncated: copy the whole link again');
}

/**
 * Pipes bytes through a stream and collects the output.
 * @throws ScenarioFailure if the output exceeds `maxContentBytes`
 */
async function pipeThrough(
  bytes: Uint8Array<ArrayBuffer>,
  { readable, writable }: CompressionStream | DecompressionStream,
): Promise<Uint8Array> {
  const writer = writable.getWriter();
  // Write errors also surface at the reader.
  const written = writer
    .write(bytes)
    .then(() => writer.close())
    .catch(() => {});
  const reader = readable.getReader();
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  let length = 0;
  for (;;) {
    const { done, value } = await reader.read();
    if (done) break;
    chunks.push(value);
    length += value.length;
    if (length > maxContentBytes) {
      await reader.cancel();
      throw new ScenarioFailure('the link is too large: its content exceeds 4 MiB');
    }
  }
  await written;
  // In WebKit, the worker of a page that was opened from the disk cannot read a Blob.
  return concat(chunks);
}
