// Builds the messages for an image that refuses to start with a service's settings: the reason and the fix.

import type { Refusal } from '../../project/services/refusals.ts';
import { list, type Message, msg } from '../catalogue/message.ts';
import type { Reason } from './violation.ts';

export function refusalReason(image: string, refusal: Refusal): Reason {
  if (refusal.reason !== 'settings file')
    return { why: msg('whyImageExits', image, refusal), cause: keysOf(refusal) };
  const { place, name, kind } = refusal.mistake;
  return { why: msg('refusedSettings', image, place, name, kind), cause: [] };
}

function keysOf({ refuses: [setting] }: Refusal): readonly string[] {
  if (setting === undefined) return ['environment'];
  if (setting.startsWith('/')) return ['volumes', setting];
  return setting.startsWith('-') ? ['command'] : ['environment', setting.replace(/=.*/, '')];
}

export function refusalAdvice(refusal: Refusal): Message {
  return refusal.reason === 'settings file'
    ? msg('correctSettings', list(refusal.refuses))
    : msg('howImageStarts', refusal);
}
