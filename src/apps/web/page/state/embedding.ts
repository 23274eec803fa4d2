// An embedding page can hide parts: `?hide=top,words,time,terminal`.

import { type Part, part } from './preferences.ts';

const hiddenParts = (new URLSearchParams(location.search).get('hide') ?? '')
  .split(',')
  .filter((name) => ['top', 'words', 'time', 'terminal'].includes(name));

/** CSS classes for the hidden parts. */
export const hidden = hiddenParts.map((name) => `no-${name}`).join(' ');

/** The parts that a phone's navigation offers. */
export const phoneParts: readonly Part[] = [
  'picture',
  ...(hiddenParts.includes('terminal') ? [] : (['terminal'] as const)),
  ...(hiddenParts.includes('words') ? [] : (['story', 'lessons'] as const)),
];

// A link to a lesson, or a command from a menu, may turn to a hidden part.
part.subscribe((shown) => {
  if (!phoneParts.includes(shown)) part.value = 'picture';
});
