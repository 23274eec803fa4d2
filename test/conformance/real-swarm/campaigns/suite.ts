// The suite `campaigns`: compares today's predictions and fixes with trials on real engines. README.md has the rules.

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { asEdits } from '../../../pairs/apply-fix.ts';
import { unwrapped } from '../../../tools/report/unwrapped.ts';
import { exportGenerated } from '../verdicts/draw.ts';
import { readTrials, type Trial } from './recordings.ts';
import { type RecordedTest, systems } from './systems.ts';

const figures = {
  violated: 'predicted violations that occurred',
  held: 'predicted passes that occurred',
  outage: 'outages within 2 s of the predicted range',
  fix: 'fixes that were run on real engines, and are still printed',
};

interface Comparison {
  readonly figure: keyof typeof figures;
  /** That of a trial, or of a system for a fix. */
  readonly name: string;
  readonly agrees: boolean;
  readonly details: string;
}

/** In seconds. */
const tolerance = 2;
/** As many as `run --export` tries. */
const otherSeeds = 9;

/** The suite prints these and counts them as misses, and fails on any other. */
const knownDifferences: Readonly<Record<Comparison['figure'], readonly string[]>> = {
  // These violations depend on timing, and the export warns that other seeds hold.
  violated: ['q2/q2a.2', 'u1/u1a.1', 'u1/u1a.2', 'quiet/u1a.1'],
  held: [],
  // The real outages are 2.1 to 4.4 s longer than the longest predicted one.
  outage: [
    'p1/p1a.1',
    'p1/p1a.2',
    'p3/p3b.1',
    'quiet/p3a.1',
    'quiet/p3b.1',
    'q2/q2b.2',
    'second/u2d.1',
    'second/u2d.2',
  ],
  // p1 gets a label for a worker in place of the only manager.
  fix: ['p1'],
};

const cli = fileURLToPath(new URL('../../../../src/cli.ts', import.meta.url));
const pathOf = (script: string): string => fileURLToPath(new URL(`systems/${script}.sh`, import.meta.url));

export const campaignNames = [...systems.keys()];

export async function runCampaigns(
  print: (line: string) => void,
  names: readonly string[],
): Promise<boolean> {
  const trials = readTrials().filter(({ isAsPlanned }) => isAsPlanned);
  const all: Comparison[] = [];
  for (const [name, { flawed, tests, triedFix }] of systems) {
    if (!names.includes(name)) continue;
    for (const [testName, test] of Object.entries(tests)) {
      const prediction = await predict(test);
      const own = trials.filter((trial) => trial.test === testName);
      all.push(...own.flatMap((trial) => compare(trial, prediction)));
    }
    if (triedFix === undefined) continue;
    const fix = testedFixOf(flawed);
    all.push({
      figure: 'fix',
      name,
      agrees: triedFix.test(asEdits(fix ?? '')),
      details: fix ?? 'no tested fix',
    });
  }

  let failed = 0;
  for (const { figure, name, details } of all.filter(({ agrees }) => !agrees)) {
    const isKnown = knownDifferences[figure].includes(name);
    if (!isKnown) failed += 1;
    print(`campaigns: ${name} differs (${figure}, ${isKnown ? 'known' : 'NEW'}): ${details}`);
  }
  for (const [figure, title] of Object.entries(figures)) {
    const own = all.filter((each) => each.figure === figure);
    print(`campaigns: ${title}: ${own.filter(({ agrees }) => agrees).length} of ${own.length}`);
  }
  print(`campaigns: ${all.length} compared, ${failed} failed`);
  return failed === 0 && all.length > 0;
}

/** What an export prints, such as `violated, outage 30.4 s (30.3 s to 30.6 s with 10 seeds)`. */
async function predict({ script, faults }: RecordedTest): Promise<string> {
  const test = { name: script, script: readFileSync(pathOf(script), 'utf8'), faults };
  const [prediction = ''] = (await exportGenerated(test, '1', otherSeeds)).predictions;
  return prediction.slice(prediction.lastIndexOf(': ') + 2);
}

function compare({ name, verdict, outage }: Trial, prediction: string): Comparison[] {
  const details = `real ${verdict}${outage === undefined ? '' : `, outage ${outage} s`}; ours ${prediction}`;
  const ours = prediction.replace(/,.*/, '');
  const figure = ours === 'violated' ? 'violated' : 'held';
  const ofVerdict: Comparison = { figure, name, agrees: ours === verdict, details };
  if (outage === undefined) return [ofVerdict];
  const [, shortest, longest = shortest] = /\(([\d.]+) s(?: to ([\d.]+) s)? with/.exec(prediction) ?? [];
  const agrees = outage >= Number(shortest) - tolerance && outage <= Number(longest) + tolerance;
  return [ofVerdict, { figure: 'outage', name, agrees, details }];
}

/** The row `fix` of a whole campaign, with the flags of the script's line `# search:`. */
function testedFixOf(script: string): string | undefined {
  const file = pathOf(script);
  const flags = /^# search: (.*)/m.exec(readFileSync(file, 'utf8'))?.[1]?.split(' ') ?? [];
  const { stdout, stderr } = spawnSync(
    process.execPath,
    [...process.execArgv, cli, 'campaign', file, '--seeds', '1..10', '--processes', '1', ...flags],
    { encoding: 'utf8' },
  );
  if (!/^FAILED/m.test(stdout))
    throw new Error(`the campaign of ${script} finds nothing:\n${stdout}${stderr}`);
  return / fix (.*? Tested in the same campaign\.)/.exec(unwrapped(stdout))?.[1];
}
