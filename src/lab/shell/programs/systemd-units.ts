// `systemctl list-unit-files` and `list-units`, with which scripts find out whether systemd runs Docker.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { matchesShellPattern } from '../../../simulation/text/pattern.ts';
import type { ToolCall } from '../../bash/tools/tool.ts';

const unit = 'docker.service';

export function* listUnits(
  call: ToolCall,
  action: 'list-unit-files' | 'list-units',
  patterns: readonly string[],
  isActive: boolean,
): Fiber<void> {
  const { options, output } = call;
  const ofFiles = action === 'list-unit-files';
  const isListed =
    (patterns.length === 0 || patterns.some((pattern) => matchesShellPattern(unit, pattern))) &&
    (options.value('t') ?? 'service').split(',').includes('service') &&
    (ofFiles || isActive || options.has('a'));
  const indent = options.has('plain') ? '' : '  ';
  const state = isActive ? 'active   running' : 'inactive dead   ';
  const [heading, row, noun] = ofFiles
    ? ['UNIT FILE      STATE   PRESET', `${unit} enabled enabled`, 'unit files']
    : [
        `${indent}UNIT           LOAD   ACTIVE   SUB     DESCRIPTION`,
        `${indent}${unit} loaded ${state} Docker Application Container Engine`,
        'loaded units',
      ];
  const rows = isListed ? [row] : [];
  const lines = options.has('no-legend', 'q')
    ? rows
    : [heading, ...rows, '', `${rows.length} ${noun} listed.`];
  yield* output.write(lines.map((line) => `${line}\n`).join(''));
  if (ofFiles && !isListed) call.status = 1;
}
