// `--network`: a name, or `name=front,alias=web,driver-opt=k=v`.

import type { NetworkAttachmentConfig } from '../../engine/api.ts';
import { ParseFailure } from '../../model/failure.ts';
import { splitPair } from '../../model/labels.ts';
import { readCsvRecord } from '../command-line/csv.ts';
import { readInteger } from '../command-line/flag.ts';
import { sortedMap } from '../maps.ts';

/** Keys that apply only to containers. Services accept and ignore them. */
const containerKeys: readonly string[] = ['ip', 'ip6', 'mac-address', 'link-local-ip', 'gw-priority'];

/**
 * @returns the attachment, with its target as given
 * @throws ParseFailure with docker's message
 */
export function parseAttachment(text: string): NetworkAttachmentConfig {
  return parseNetworkOption(text).attachment;
}

export interface NetworkOption {
  readonly attachment: NetworkAttachmentConfig;
  /** The values of the keys that apply only to containers. */
  readonly settings: ReadonlyMap<string, string>;
}

/** @throws ParseFailure with docker's message */
export function parseNetworkOption(text: string): NetworkOption {
  const settings = new Map<string, string>();
  if (!/\w=\w/.test(text)) return { attachment: { Target: text }, settings };
  let target = '';
  const aliases: string[] = [];
  const options = new Map<string, string>();
  for (const field of readCsvRecord(text)) {
    const at = field.indexOf('=');
    const key = field.slice(0, Math.max(at, 0)).trim().toLowerCase();
    if (key === '') throw new ParseFailure(`invalid field ${field}`);
    const value = field
      .slice(at + 1)
      .trim()
      .toLowerCase();
    if (key === 'name') target = value;
    else if (key === 'alias') aliases.push(value);
    else if (key === 'driver-opt') {
      const [option, setting] = splitPair(value);
      if (option === '' || !value.includes('=')) {
        throw new ParseFailure('invalid key value pair format in driver options');
      }
      options.set(option.trim(), setting.trim());
    } else if (containerKeys.includes(key)) settings.set(key, value);
    else throw new ParseFailure(`invalid field key ${key}`);
    if (key === 'gw-priority') checkPriority(value);
  }
  if (target === '') throw new ParseFailure('network name/id is not specified');
  const attachment = {
    Target: target,
    Aliases: aliases.length > 0 ? aliases : undefined,
    DriverOpts: options.size > 0 ? sortedMap(options) : undefined,
  };
  return { attachment, settings };
}

function checkPriority(text: string): void {
  try {
    readInteger(text, 'ParseInt', -(2n ** 63n), 2n ** 63n);
  } catch (error) {
    if (!(error instanceof ParseFailure)) throw error;
    const reason = error.message.endsWith('out of range') ? 'value out of range' : 'invalid syntax';
    throw new ParseFailure(`invalid gw-priority (${text}): ${reason}`);
  }
}
