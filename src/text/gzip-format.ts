// The gzip format (RFC 1952) and DEFLATE (RFC 1951), on strings of bytes. The zlib of Node.js is not in browsers, and theirs is asynchronous.

import { ToolFailure } from './failure.ts';

const magic = '\x1f\x8b\x08';
const maxBlock = 0xffff;
/** The limit of a file. */
const maxOutput = 64 * 1024 * 1024;

const crcTable = Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  return crc;
});

function littleEndian(value: number, size: number): string {
  return Array.from({ length: size }, (_, i) => String.fromCharCode((value >>> (8 * i)) & 0xff)).join('');
}

/** CRC-32 and length. */
function trailer(bytes: string): string {
  let crc = -1;
  for (let i = 0; i < bytes.length; i++)
    crc = (crc >>> 8) ^ (crcTable[(crc ^ bytes.charCodeAt(i)) & 0xff] ?? 0);
  return littleEndian(~crc, 4) + littleEndian(bytes.length, 4);
}

export function isGzip(bytes: string): boolean {
  return bytes.startsWith(magic);
}

/** A valid gzip file of stored blocks: the data does not shrink. */
export function gzip(bytes: string): string {
  let blocks = '';
  for (let at = 0; at === 0 || at < bytes.length; at += maxBlock) {
    const block = bytes.slice(at, at + maxBlock);
    const isLast = at + maxBlock >= bytes.length;
    blocks +=
      littleEndian(Number(isLast), 1) +
      littleEndian(block.length, 2) +
      littleEndian(~block.length, 2) +
      block;
  }
  return `${magic}\0\0\0\0\0\0\x03${blocks}${trailer(bytes)}`;
}

function corrupt(): ToolFailure {
  return new ToolFailure('invalid compressed data--format violated');
}

/** Symbols by their code, which has a leading 1 bit to mark its length. */
type HuffmanCode = ReadonlyMap<number, number>;

function huffmanCode(lengths: readonly number[]): HuffmanCode {
  const symbols = new Map<number, number>();
  for (let [length, code] = [1, 2]; length <= 15; [length, code] = [length + 1, code * 2]) {
    for (const [symbol, each] of lengths.entries()) if (each === length) symbols.set(code++, symbol);
  }
  return symbols;
}

class BitReader {
  readonly #bytes: string;
  #position = 0;

  constructor(bytes: string) {
    this.#bytes = bytes;
  }

  get isAtEnd(): boolean {
    return this.#position >= this.#bytes.length * 8;
  }

  bits(count: number): number {
    let value = 0;
    for (let i = 0; i < count; i++, this.#position++) {
      if (this.isAtEnd) throw new ToolFailure('unexpected end of file');
      value |= ((this.#bytes.charCodeAt(this.#position >> 3) >> (this.#position & 7)) & 1) << i;
    }
    return value;
  }

  /** Skips to the next byte boundary first. */
  bytes(count: number): string {
    this.bits(-this.#position & 7);
    return Array.from({ length: count }, () => String.fromCharCode(this.bits(8))).join('');
  }

  symbol(code: HuffmanCode): number {
    for (let read = 2 + this.bits(1); read < 1 << 16; read = read * 2 + this.bits(1)) {
      const symbol = code.get(read);
      if (symbol !== undefined) return symbol;
    }
    throw corrupt();
  }
}

/** The codes for literals and lengths, and for distances. */
function blockCodes(reader: BitReader, isFixed: boolean): readonly [HuffmanCode, HuffmanCode] {
  if (isFixed) {
    const lengths = Array.from({ length: 288 }, (_, i) => (i < 144 || i >= 280 ? 8 : i < 256 ? 9 : 7));
    return [huffmanCode(lengths), huffmanCode(Array(30).fill(5))];
  }
  const [literals, distances, given] = [reader.bits(5) + 257, reader.bits(5) + 1, reader.bits(4) + 4];
  const order = [16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15];
  const read = order.map((_, i) => (i < given ? reader.bits(3) : 0));
  const lengthCode = huffmanCode(order.map((_, symbol) => read[order.indexOf(symbol)] ?? 0));
  const lengths: number[] = [];
  while (lengths.length < literals + distances) {
    const symbol = reader.symbol(lengthCode);
    const count = symbol < 16 ? 1 : symbol === 18 ? reader.bits(7) + 11 : reader.bits(symbol - 14) + 3;
    lengths.push(...Array(count).fill(symbol < 16 ? symbol : symbol === 16 ? (lengths.at(-1) ?? 0) : 0));
  }
  return [huffmanCode(lengths.slice(0, literals)), huffmanCode(lengths.slice(literals))];
}

/** Lengths and distances: after every `group` symbols, one more extra bit follows. */
function withExtraBits(reader: BitReader, symbol: number, group: number): number {
  const extra = Math.floor(symbol / group) - 1;
  return extra < 1 ? symbol : ((group + (symbol % group)) << extra) + reader.bits(extra);
}

function inflate(reader: BitReader): string {
  const output: string[] = [];
  for (let isLast = false; !isLast; ) {
    isLast = reader.bits(1) === 1;
    const type = reader.bits(2);
    if (type === 3) throw corrupt();
    if (type === 0) {
      const header = reader.bytes(4);
      for (const byte of reader.bytes(header.charCodeAt(0) + header.charCodeAt(1) * 256)) output.push(byte);
      continue;
    }
    const [literals, distances] = blockCodes(reader, type === 1);
    for (let symbol = reader.symbol(literals); symbol !== 256; symbol = reader.symbol(literals)) {
      if (symbol < 256) {
        output.push(String.fromCharCode(symbol));
        continue;
      }
      const length = symbol === 285 ? 258 : withExtraBits(reader, symbol - 257, 4) + 3;
      const distance = withExtraBits(reader, reader.symbol(distances), 2) + 1;
      if (distance > output.length) throw corrupt();
      if (output.length > maxOutput) throw new ToolFailure('the data is larger than 64 MiB');
      for (let i = 0; i < length; i++) output.push(output[output.length - distance] ?? '');
    }
  }
  return output.join('');
}

export function gunzip(bytes: string): string {
  const reader = new BitReader(bytes);
  let result = '';
  do {
    if (!isGzip(reader.bytes(3))) throw new ToolFailure('not in gzip format');
    const flags = reader.bytes(7).charCodeAt(0);
    // Optional header fields: extra data, a name, a comment and a checksum.
    if (flags & 4) reader.bytes(reader.bits(16));
    for (const flag of [8, 16]) while (flags & flag && reader.bits(8) !== 0);
    if (flags & 2) reader.bytes(2);
    const member = inflate(reader);
    if (reader.bytes(8) !== trailer(member)) throw new ToolFailure('invalid compressed data--crc error');
    result += member;
  } while (!reader.isAtEnd);
  return result;
}
