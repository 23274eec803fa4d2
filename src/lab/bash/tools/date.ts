// GNU date, on virtual time.

import { requireUtc, strftime } from '../../../simulation/text/calendar.ts';
import { dateFormatOf, parseDate } from '../../../simulation/text/date.ts';
import { instantTool } from './tool.ts';
import { nodeAt } from './walk.ts';

const table = 'd,date= u,utc,universal I,iso-8601=? R,rfc-email,rfc-2822 rfc-3339= r,reference=';

export const date = instantTool('date', { options: table, operands: [0, 1] }, ({ options, env, shell }) => {
  if (!options.has('u')) requireUtc(env);
  const reference = options.value('r');
  const now = reference === undefined ? shell.now() : nodeAt(shell, reference).time;
  return `${strftime(dateFormatOf(options), parseDate(options.value('d') ?? 'now', now))}\n`;
});
