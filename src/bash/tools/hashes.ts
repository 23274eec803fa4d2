// MD5 (RFC 1321), SHA-1 (RFC 3174) and SHA-256. The hashes of Node.js are not in browsers, and those of browsers are asynchronous.

import { padded, sha256OfBytes } from '../../model/sha256.ts';

/** The integer part of 2^32 * |sin(i + 1)|. */
const md5Sines = `d76aa478 e8c7b756 242070db c1bdceee f57c0faf 4787c62a a8304613 fd469501
  698098d8 8b44f7af ffff5bb1 895cd7be 6b901122 fd987193 a679438e 49b40821
  f61e2562 c040b340 265e5a51 e9b6c7aa d62f105d 02441453 d8a1e681 e7d3fbc8
  21e1cde6 c33707d6 f4d50d87 455a14ed a9e3e905 fcefa3f8 676f02d9 8d2a4c8a
  fffa3942 8771f681 6d9d6122 fde5380c a4beea44 4bdecfa9 f6bb4b60 bebfbc70
  289b7ec6 eaa127fa d4ef3085 04881d05 d9d4d039 e6db99e5 1fa27cf8 c4ac5665
  f4292244 432aff97 ab9423a7 fc93a039 655b59c3 8f0ccc92 ffeff47d 85845dd1
  6fa87e4f fe2ce6e0 a3014314 4e0811a1 f7537e82 bd3af235 2ad7d2bb eb86d391`
  .split(/\s+/)
  .map((digits) => Number.parseInt(digits, 16));
const md5Shifts = [7, 12, 17, 22, 5, 9, 14, 20, 4, 11, 16, 23, 6, 10, 15, 21];
const initialState = [0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476, 0xc3d2e1f0];

function rotateLeft(word: number, by: number): number {
  return (word << by) | (word >>> (32 - by));
}

function hexWord(word: number): string {
  return (word >>> 0).toString(16).padStart(8, '0');
}

function md5(bytes: Uint8Array): string {
  const view = new DataView(padded(bytes).buffer);
  view.setBigUint64(view.byteLength - 8, BigInt(bytes.length) * 8n, true);
  let state = initialState.slice(0, 4);
  for (let block = 0; block < view.byteLength; block += 64) {
    let [a = 0, b = 0, c = 0, d = 0] = state;
    for (let i = 0; i < 64; i++) {
      const round = i >> 4;
      const mixed = [(b & c) | (~b & d), (d & b) | (~d & c), b ^ c ^ d, c ^ (b | ~d)][round] ?? 0;
      const index = ([i, 5 * i + 1, 3 * i + 5, 7 * i][round] ?? 0) % 16;
      const sum = a + mixed + (md5Sines[i] ?? 0) + view.getUint32(block + index * 4, true);
      [a, b, c, d] = [d, (b + rotateLeft(sum, md5Shifts[round * 4 + (i % 4)] ?? 0)) | 0, b, c];
    }
    state = [a, b, c, d].map((word, i) => (word + (state[i] ?? 0)) | 0);
  }
  return state.map((word) => hexWord(word).replace(/(..)(..)(..)(..)/, '$4$3$2$1')).join('');
}

function sha1(bytes: Uint8Array): string {
  const view = new DataView(padded(bytes).buffer);
  const words = new Uint32Array(80);
  let state = initialState;
  for (let block = 0; block < view.byteLength; block += 64) {
    let [a = 0, b = 0, c = 0, d = 0, e = 0] = state;
    for (let i = 0; i < 80; i++) {
      const earlier = [3, 8, 14, 16].reduce((all, back) => all ^ (words[i - back] ?? 0), 0);
      const word = i < 16 ? view.getUint32(block + i * 4) : rotateLeft(earlier, 1);
      words[i] = word;
      const round = Math.floor(i / 20);
      const mixed = round === 0 ? (b & c) | (~b & d) : round === 2 ? (b & c) | (b & d) | (c & d) : b ^ c ^ d;
      const constant = [0x5a827999, 0x6ed9eba1, 0x8f1bbcdc, 0xca62c1d6][round] ?? 0;
      [a, b, c, d, e] = [(rotateLeft(a, 5) + mixed + e + constant + word) | 0, a, rotateLeft(b, 30), c, d];
    }
    state = [a, b, c, d, e].map((word, i) => (word + (state[i] ?? 0)) | 0);
  }
  return state.map(hexWord).join('');
}

/** Each returns its hash in hexadecimal. */
export const hashes = { md5, sha1, sha256: sha256OfBytes };
