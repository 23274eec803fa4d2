// Builds the messages for an image that refuses to start with a service's settings: the reason and the fix.

import type { Refusal } from '../../project/services/refusals.ts';
import { list, type Message, msg } from '../catalogue/message.ts';
import type { Reason } from './violation.ts';

export function refusalReason(image: string, refusal: Refusal): Reason {
  return { why: whyRefused(image, refusal), cause: keysOf(refusal) };
}

function whyRefused(
  image: string,
  { reason, refuses, mistake, requires: [variable = ''] }: Refusal,
): Message {
  const settings = list(refuses);
  switch (reason) {
    case 'missing':
      return msg('needsVariable', image, variable);
    case 'removed':
      return msg('removedSetting', image, settings);
    case 'version 1':
      return msg('optionOfVersion1', image, settings);
    case 'root user':
      return msg('rootUser', image, settings);
    case 'also in a file':
      return msg('alsoInFile', image, refuses[0] ?? '');
    case 'unpaired':
      return msg('unpairedVariable', image, settings, variable);
    case 'old data directory':
      return msg('oldDataDirectory', image, settings);
    case 'settings file': {
      const { place = '', name = '', kind = 'syntax' } = mistake ?? {};
      return msg('refusedSettings', image, place, name, kind);
    }
  }
}

function keysOf({ reason, refuses: [setting] }: Refusal): readonly string[] {
  if (reason === 'settings file') return [];
  if (setting === undefined) return ['environment'];
  if (setting.startsWith('/')) return ['volumes', setting];
  return setting.startsWith('-') ? ['command'] : ['environment', setting.replace(/=.*/, '')];
}

export function refusalAdvice({ reason, refuses, requires }: Refusal): Message {
  const settings = list(refuses, 10);
  switch (reason) {
    case 'missing':
      return msg('setVariable', list(requires, 10));
    case 'removed':
      return msg('removeSetting', settings);
    case 'settings file':
      return msg('correctSettings', settings);
    case 'version 1':
      return msg('matchVersions');
    case 'root user':
      return msg('nameOtherUser', settings);
    case 'also in a file':
      return msg('keepFileVariable', settings);
    case 'unpaired':
      return msg('setBoth', list(requires), settings);
    case 'old data directory':
      return msg('pinTagOrMountAt', refuses[0]?.replace(/\/[^/]*$/, '') ?? '');
  }
}
