// Formats a recorded command (a `Sender`) as a shell command line, for explanations and reports.

import type { Sender } from '../../../simulation/sim/event.ts';
import { quoted } from '../../base/shell-words.ts';

export function senderLine({ words }: Sender): string {
  return words.map(quoted).join(' ');
}
