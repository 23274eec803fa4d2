// The endless input devices: `/dev/zero`, `/dev/random` and `/dev/urandom`.

import { textOfCodes } from '../model/encoding/bytes.ts';

export type DeviceSource = 'zero' | 'random';

export function sourceOf(path: string): DeviceSource | undefined {
  return path === '/dev/zero' ? 'zero' : /^\/dev\/u?random$/.test(path) ? 'random' : undefined;
}

const minLength = 4_096;

/**
 * Returns the next bytes of a device, one character each (model/encoding/bytes.ts). The chunks grow with the position,
 * so that a short read is cheap, and a reader that keeps searching for a newline needs linear time. No chunk crosses a
 * power of two above `minLength`.
 * @param position how many bytes were read before
 * @param random a uniform integer in [0, bound); called once
 */
export function readDevice(
  source: DeviceSource,
  position: number,
  random: (bound: number) => number,
): string {
  const length = Math.max(minLength, 2 ** (31 - Math.clz32(position)) / 4);
  if (source === 'zero') return '\0'.repeat(length);
  const codes = new Uint16Array(length);
  let state = random(2 ** 32);
  for (let at = 0; at < length; at++) {
    // SplitMix32.
    state = (state + 0x9e3779b9) | 0;
    const mixed = Math.imul(state ^ (state >>> 16), 0x85ebca6b);
    const byte = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35) >>> 24;
    codes[at] = byte < 0x80 ? byte : 0xdc00 + byte;
  }
  return textOfCodes(codes);
}
