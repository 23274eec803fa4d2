// Which happenings are news: the story tells them, and the time line has a flag for them.

import type { Happening } from '../../protocol.ts';
import { second } from './format-time.ts';

/** Lines that only look at the swarm. */
const looks =
  /^\s*(?:docker(?:\s+\S+)?\s+(?:ls|ps|inspect|logs|info|version|images|events|stats|top)\b|lab\s+(?:explain|why-not|log|story|status|wait|save|expect)\b|sleep\b|clear\b|history\b|docker\s+\S*$)/;

/** All but lines that only look, and lines whose outcome is told right after them. */
export function newsOf(happenings: readonly Happening[]): readonly Happening[] {
  return happenings.filter((happening, i) => {
    if (happening.what !== 'line') return true;
    const next = happenings[i + 1];
    const isTold = next !== undefined && next.what !== 'line' && next.at - happening.at < second;
    return !isTold && !looks.test(happening.line);
  });
}
