// `lab say`: the narration of a script.

import { atLeast } from '../../simulation/docker/command-line/command.ts';
import { list, string } from '../../simulation/docker/command-line/flag.ts';
import { escapeControls } from '../base/screen.ts';
import type { LabCommand } from './command.ts';

export const say = {
  name: 'say',
  usage: 'TEXT...',
  short: 'Print a line of narration, and start a chapter',
  arity: atLeast(1),
  takesText: true,
  flags: [
    { name: 'subject', kind: list, usage: 'What the picture is about, such as "vote" or "service web"' },
    { name: 'zh', kind: string, usage: 'The text in Chinese' },
  ],
  run({ args, flags, session, terminal }) {
    session.say(args.join(' '), { subject: flags.list('subject'), zh: flags.text('zh') });
    terminal.out(`${escapeControls(args.join(' '))}\n`);
  },
} as const satisfies LabCommand;
