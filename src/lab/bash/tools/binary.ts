// Tools that encode, hash or dump bytes.

import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { arrayOfBytes, bytesOfText } from '../../../simulation/model/encoding/bytes.ts';
import { controlEscapes } from '../../../simulation/model/encoding/quote.ts';
import { decodeAll, encodePart } from '../../../simulation/text/base64.ts';
import { ToolFailure, unsupported } from '../../../simulation/text/failure.ts';
import { splitFromStart } from '../../../simulation/text/head-tail.ts';
import { parseSize } from '../../../simulation/text/options.ts';
import { joinLines, splitLines, toBytes } from '../../../simulation/text/text.ts';
import { forEachChunk, forEachLine } from './line-reader.ts';
import { type Tool, tool } from './tool.ts';

const base64 = tool(
  'base64',
  { options: 'd,decode i,ignore-garbage w,wrap=', operands: [0, 1] },
  function* (call) {
    const { options, output } = call;
    const width = options.integer('w') ?? 76;
    for (const [input] of call.inputs()) {
      if (options.has('d')) {
        const { decoded, isValid } = decodeAll(yield* input.all(), options.has('i'));
        yield* output.write(decoded);
        if (!isValid) throw new ToolFailure('invalid input');
      } else {
        const progress = {};
        yield* forEachChunk(input, (text) => output.write(encodePart(text, width, progress)));
        yield* output.write(encodePart('', width, progress));
      }
    }
  },
);

function checksumTool(name: string, hash: (bytes: Uint8Array) => string): Tool {
  return tool(name, { options: 'c,check b,binary t,text quiet status' }, function* (call) {
    const { options, output } = call;
    for (const [input, file] of call.inputs()) {
      const text = yield* input.all();
      if (!options.has('c')) {
        yield* output.write(
          `${hash(bytesOfText(text))} ${options.last('b', 't') === 'b' ? '*' : ' '}${file}\n`,
        );
        continue;
      }
      const entries = splitLines(text).flatMap((line) => [...line.matchAll(/^([\da-f]{32,}) [ *]?(.+)$/gi)]);
      if (entries.length === 0) call.report(`${file}: no properly formatted checksum lines found`);
      let mismatches = 0;
      for (const [, expected = '', path = ''] of entries) {
        const listed = call.attempt(path, () => call.open(path));
        const isSame = listed && hash(bytesOfText(yield* listed.all())) === expected.toLowerCase();
        if (isSame === false) mismatches += 1;
        if (options.has('status') || (isSame && options.has('quiet'))) continue;
        yield* output.write(`${path}: ${isSame ? 'OK' : listed ? 'FAILED' : 'FAILED open or read'}\n`);
      }
      if (mismatches === 0) continue;
      if (options.has('status')) call.status = 1;
      else call.report(`WARNING: ${mismatches} computed checksum${mismatches > 1 ? 's' : ''} did NOT match`);
    }
  });
}

interface DumpFormat {
  /** Bytes per value. */
  readonly size: number;
  /** Columns per value, without the space before it. */
  readonly width: number;
  readonly show: (value: bigint) => string;
}

function dumpFormat(type: string): DumpFormat {
  if (type === 'c') return { size: 1, width: 3, show: (value) => showByte(Number(value)) };
  const [, kind, digit = '4'] = /^([doux])([1248])?$/.exec(type.replace(/C$/, '1')) ?? [];
  if (kind === undefined) throw unsupported(`type '${type}'`);
  const size = Number(digit);
  const radix = kind === 'o' ? 8 : kind === 'x' ? 16 : 10;
  const bits = BigInt(size * 8);
  const width = (kind === 'd' ? -(1n << (bits - 1n)) : (1n << bits) - 1n).toString(radix).length;
  const show = (value: bigint): string =>
    (kind === 'd' ? BigInt.asIntN(size * 8, value) : value)
      .toString(radix)
      .padStart(width, radix === 10 ? ' ' : '0');
  return { size, width, show };
}

function showByte(code: number): string {
  const character = String.fromCharCode(code);
  const letter = code === 0 ? '0' : [...controlEscapes].find(([, each]) => each === character)?.[0];
  if (letter !== undefined) return `\\${letter}`;
  return /[ -~]/.test(character) ? character : code.toString(8).padStart(3, '0');
}

const shortFormats: ReadonlyMap<string, string> = new Map(
  Object.entries({ b: 'o1', c: 'c', d: 'u2', i: 'd4', o: 'o2', x: 'x2' }),
);
const odOptions =
  'A,address-radix= t,format= N,read-bytes= j,skip-bytes= v,output-duplicates w,width=? b c d i o x';

const od = tool('od', { options: odOptions }, function* (call) {
  const { options } = call;
  const types = options.list.flatMap(
    ({ name, value }) => (name === 't' ? value : shortFormats.get(name)) ?? [],
  );
  const formats = (types.length === 0 ? ['o2'] : types).map(dumpFormat);
  const radix = options.value('A') ?? 'o';
  if (!/^[doxn]$/.test(radix)) throw new ToolFailure(`invalid output address radix '${radix}'`);
  const address = (at: number): string =>
    radix === 'n'
      ? ''
      : radix === 'x'
        ? at.toString(16).padStart(6, '0')
        : at.toString(radix === 'd' ? 10 : 8).padStart(7, '0');
  const start = parseSize(options.value('j') ?? '0', 'bytes');
  const limit = options.value('N');
  const end = limit === undefined ? Number.POSITIVE_INFINITY : start + parseSize(limit, 'bytes');
  const perLine = options.integer('w', 1) ?? (options.has('w') ? 32 : 16);
  const columnsPerByte = Math.max(...formats.map(({ size, width }) => (width + 1) / size));
  let [at, previous, isRepeating] = [start, '', false];
  const dump = (bytes: string): string => {
    const [place, wasRepeating] = [address(at), isRepeating];
    [at, isRepeating, previous] = [at + bytes.length, bytes === previous && !options.has('v'), bytes];
    if (isRepeating) return wasRepeating ? '' : '*\n';
    const row = [...arrayOfBytes(bytes)];
    const lines = formats.map(({ size, show }, i) => {
      const values = Array.from({ length: Math.ceil(row.length / size) }, (_, n) =>
        row.slice(n * size, (n + 1) * size).reduceRight((value, byte) => value * 256n + BigInt(byte), 0n),
      );
      const cells = values.map((value) => show(value).padStart(columnsPerByte * size));
      return (i === 0 ? place : ' '.repeat(place.length)) + cells.join('');
    });
    return joinLines(lines);
  };
  let [read, pending] = [0, ''];
  for (const [input] of call.inputs()) {
    while (read < end) {
      const [text, rest, length] = splitFromStart(yield* input.readAvailable(), {
        count: end - read,
        inBytes: true,
      });
      if (length === 0) break;
      input.unread(rest);
      pending += toBytes(text).slice(Math.max(0, start - read));
      read += length;
      for (; pending.length >= perLine; pending = pending.slice(perLine))
        yield* call.output.write(dump(pending.slice(0, perLine)));
    }
  }
  if (read < start) throw new ToolFailure('cannot skip past end of combined input');
  yield* call.output.write(
    (pending === '' ? '' : dump(pending)) + (radix === 'n' ? '' : `${address(read)}\n`),
  );
});

const strings = tool('strings', { options: 'n,bytes= a,all' }, function* (call) {
  const run = new RegExp(`[\\t -~]{${call.options.integer('n', 1) ?? 4},}`, 'g');
  for (const [input] of call.inputs()) {
    yield* forEachLine(input, (line) => call.output.write(joinLines(line.match(run) ?? [])));
  }
});

export const binaryTools: readonly Tool[] = [
  base64,
  od,
  strings,
  ...Object.entries({ md5, sha1, sha256 }).map(([name, hash]) =>
    checksumTool(`${name}sum`, (bytes) => bytesToHex(hash(bytes))),
  ),
];
