// The gzip format, on strings of bytes. The zlib of Node.js is not in browsers, and theirs is asynchronous.

import { Gunzip, gzipSync } from 'fflate/browser';
import { arrayOfBytes, textOfCodes } from '../model/encoding/bytes.ts';
import { ToolFailure } from './failure.ts';

const header = '\x1f\x8b\x08\0\0\0\0\0\0\x03';
/** The CRC-32 and the length. */
const trailerLength = 8;
/** The limit of a file. */
const maxOutput = 64 * 1024 * 1024;
/** This much input expands to at most 17 MB. */
const partLength = 16_384;

export function isGzip(bytes: string): boolean {
  return bytes.startsWith(header.slice(0, 3));
}

/**
 * The data does not shrink: these bytes may become a config, so they must not depend on the version of a
 * compressor.
 */
export function gzip(bytes: string): string {
  return header + textOfCodes(gzipSync(arrayOfBytes(bytes), { level: 0, mtime: 0 }).subarray(header.length));
}

export function gunzip(bytes: string): string {
  if (!isGzip(bytes))
    throw new ToolFailure(bytes.length < 3 ? 'unexpected end of file' : 'not in gzip format');
  let [result, memberStart] = ['', 0];
  const stream = new Gunzip((part) => {
    result += textOfCodes(part);
    if (result.length > maxOutput) throw new ToolFailure('the data is larger than 64 MiB');
  });
  // fflate does not check the trailer of a member.
  const endMember = (end: number): void => {
    if (!bytes.endsWith(gzip(result.slice(memberStart)).slice(-trailerLength), end))
      throw new ToolFailure('invalid compressed data--truncated file or crc error');
    memberStart = result.length;
  };
  stream.onmember = endMember;
  try {
    for (let at = 0; at < bytes.length; at += partLength)
      stream.push(arrayOfBytes(bytes.slice(at, at + partLength)), at + partLength >= bytes.length);
  } catch (error) {
    if (!(error instanceof Error && 'code' in error)) throw error;
    throw new ToolFailure(
      error.code === 0 ? 'unexpected end of file' : 'invalid compressed data--format violated',
    );
  }
  endMember(bytes.length);
  return result;
}
