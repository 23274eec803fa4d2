// Writes reports with the real commands.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';
import { campaignCommand } from '../../../src/apps/cli/campaign/campaign.ts';
import type { CampaignFlags } from '../../../src/apps/cli/campaign/flags.ts';
import { checkCommand } from '../../../src/apps/cli/check/check.ts';
import type { StackFlags } from '../../../src/apps/cli/check/stack.ts';
import { type ToleranceFlags, toleranceCommand } from '../../../src/apps/cli/tolerance.ts';
import { captured } from '../../apps/cli/captured.ts';
import { type ReportStep, withSteps } from '../../support/report-steps.ts';

/** The database is tied to one machine. */
export const pinned = `lab cluster --managers 3 --workers 1
docker service create -q --name db --constraint node.hostname==worker1 nginx
lab property 'db.running >= 1 within 20s'
`;

/** Commands that write into a folder of their own, which is removed after the tests of the calling file. */
export function reportWriter(...kept: readonly ReportStep[]) {
  const steps = withSteps(...kept);
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-html-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  const file = (name: string, text: string): string => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  const report = async (command: (flags: { html: string }) => Promise<number>) => {
    const html = file('report.html', 'the report of an earlier run');
    const printed = await captured(() => command({ html }));
    const markup = readFileSync(html, 'utf8');
    return { ...printed, markup, text: textOf(markup) };
  };
  return {
    file,
    report,
    campaign: (path: string, flags: Partial<CampaignFlags> = {}) =>
      report((html) =>
        campaignCommand(path, {
          seeds: ['1', '2'],
          processes: 1,
          verbose: true,
          ...steps,
          ...html,
          ...flags,
        }),
      ),
    check: (path: string, flags: StackFlags = {}) =>
      report((html) => checkCommand([path], { verbose: true, ...steps, ...html, ...flags })),
    tolerance: (paths: readonly string[], flags: ToleranceFlags = {}) =>
      report((html) =>
        toleranceCommand(paths, {
          seeds: ['1'],
          upTo: 2,
          processes: 1,
          verbose: true,
          ...steps,
          ...html,
          ...flags,
        }),
      ),
  };
}

/** What a reader sees, on one line. */
export function textOf(markup: string): string {
  return markup
    .replace(/<head>.*<\/head>/s, '')
    .replace(/<[^>]*>/g, ' ')
    .replace(/&#(\d+);/g, (_, code) => String.fromCharCode(Number(code)))
    .replace(/\s+/g, ' ')
    .trim();
}

/** The rows of each grid, such as `worker1 ✓ ✕`. */
export function gridsOf(markup: string): string[][] {
  return Array.from(markup.matchAll(/<table class="grid.*?<tbody>(.*?)<\/tbody>/gs), ([, body = '']) =>
    body.split('</tr>').slice(0, -1).map(textOf),
  );
}
