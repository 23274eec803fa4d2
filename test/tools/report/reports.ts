// Writes reports with the real commands.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';
import { type CheckFlags, checkCommand } from '../../../src/apps/cli/check/check.ts';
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
    check: (path: string | undefined, flags: Partial<CheckFlags> = {}) =>
      report((html) =>
        checkCommand(path, { seeds: ['1', '2'], workers: 1, verbose: true, ...steps, ...html, ...flags }),
      ),
    tolerance: (paths: readonly string[], flags: ToleranceFlags = {}) =>
      report((html) =>
        toleranceCommand(paths, {
          seeds: ['1'],
          upTo: 2,
          workers: 1,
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
