// The multiplexed stream format of logs, attach and exec (R-D7).

import { bytesOfText } from '../../model/encoding/bytes.ts';
import type { LogLine } from '../../model/messages.ts';

/** `error` is a message from the daemon itself. */
const streamNumbers = { stdout: 1, stderr: 2, error: 3 } as const;

/** An 8-byte header (stream number first, payload length last) followed by the text. */
export function frame(stream: keyof typeof streamNumbers, text: string): Uint8Array {
  const payload = bytesOfText(text);
  const bytes = new Uint8Array(8 + payload.length);
  new DataView(bytes.buffer).setUint32(4, payload.length);
  bytes[0] = streamNumbers[stream];
  bytes.set(payload, 8);
  return bytes;
}

/** What a program wrote for a line of its log. */
export function writtenText({ text, isUnfinished }: LogLine): string {
  return isUnfinished ? text : `${text}\n`;
}

/** A terminal turns each line feed into CR LF. */
export function terminalText(text: string): string {
  return text.replaceAll('\n', '\r\n');
}
