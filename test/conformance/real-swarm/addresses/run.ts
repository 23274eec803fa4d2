// Compares the table of addresses with recordings of real programs on real engines.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { disk } from '../../../../src/tools/project/load/files.ts';
import { loadProject } from '../../../../src/tools/project/load/load-project.ts';
import { readSettings } from '../../../../src/tools/project/load/settings.ts';
import { stackFilesOf } from '../../../../src/tools/project/project.ts';
import type { AddressAnswer, Availability } from '../../../../src/tools/project/routes/answers.ts';
import { checkStack } from '../../../../src/tools/stack-check/check.ts';

export const addressProjects = ['shop', 'notes', 'api', 'pool', 'portal', 'store', 'campus'];

const knownDifferences = [
  // The table has the worst machine, which also runs a task whose address nginx keeps. The recorded one ran none.
  'notes, before, machine of redis: worker1 lost',
  // With dnsrr, the real Caddy keeps its connections, and gives a silent address only 2 s before it tries the next.
  'news, the leader: manager1 lost',
];

/** The requests to one site during a deploy, or after the loss of a machine. */
interface RecordedCell {
  readonly title: string;
  readonly folder: string;
  readonly site: string;
  readonly column: 'deploy' | 'faults';
  readonly seconds: number;
  readonly staysDown: boolean;
}

function pathOf(name: string): string {
  return fileURLToPath(new URL(name, import.meta.url));
}

function recordedCells(project: string): readonly RecordedCell[] {
  const sections = readFileSync(pathOf(`${project}.txt`), 'utf8').split(/^## /m);
  return sections.flatMap((section) => {
    const [, title] = /^(.*(?:deploy|lost).*) \(at /.exec(section) ?? [];
    if (title === undefined) return [];
    const results = section.matchAll(/(\w+): \d+ of \d+ failed, span (\d+) s( STILL FAILING)?/g);
    return Array.from(
      results,
      ([, site = '', seconds, failing]): RecordedCell => ({
        title,
        folder: title.startsWith('after') ? `${project}-fixed` : project,
        site,
        column: title.includes('deploy') ? 'deploy' : 'faults',
        seconds: Number(seconds),
        staysDown: failing !== undefined,
      }),
    );
  });
}

async function answersOf(folder: string): Promise<readonly AddressAnswer[]> {
  const project = loadProject(disk, [pathOf(folder)], {}, { onChoice: () => {} });
  const groups = new Set(['new image', 'machine lost'] as const);
  return (await checkStack(stackFilesOf(project), { ...readSettings(...project.settings), groups }))
    .addresses;
}

function hasSameHarm({ seconds, staysDown }: RecordedCell, ours: Availability | undefined): boolean {
  return staysDown ? ours?.state === 'down' : ours?.state === 'up' && ours.failsFor > 0 === seconds > 0;
}

/** The kind of harm has to agree. Times are only counted, because those of real programs can be longer. */
export async function runAddresses(
  print: (line: string) => void,
  projects: readonly string[],
): Promise<boolean> {
  const answers = new Map<string, readonly AddressAnswer[]>();
  const counts = { passed: 0, failed: 0, known: 0, times: 0, exceeded: 0 };
  for (const cell of projects.flatMap(recordedCells)) {
    const { folder, site, title, seconds } = cell;
    const rows = answers.get(folder) ?? (await answersOf(folder));
    answers.set(folder, rows);
    const ours = rows.find(({ address }) => rows.length === 1 || address.includes(site))?.[cell.column];
    const agrees = hasSameHarm(cell, ours);
    const otherwise = knownDifferences.includes(`${site}, ${title}`) ? 'known' : 'failed';
    counts[agrees ? 'passed' : otherwise] += 1;
    if (!agrees) print(`${site}, ${title}: real ${seconds} s, ours ${JSON.stringify(ours)}`);
    if (ours?.state !== 'up' || seconds === 0) continue;
    counts.times += 1;
    if (seconds <= ours.failsFor) continue;
    counts.exceeded += 1;
    print(`${site}, ${title}: ${seconds} s exceed our ${ours.failsFor} s`);
  }
  print(
    `${counts.passed} passed, ${counts.failed} failed, ${counts.known} known to differ; ${counts.exceeded} of ${counts.times} times exceeded`,
  );
  return counts.passed > 0 && counts.failed === 0;
}
