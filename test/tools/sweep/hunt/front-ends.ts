// Puts a system through each front end that samples or searches, and reads the answer from its JSON or its result.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { plans } from 'swarmlab/testing';
import { campaignCommand } from '../../../../src/apps/cli/campaign/campaign.ts';
import { mergeCommand } from '../../../../src/apps/cli/campaign/merge.ts';
import { runCommand } from '../../../../src/apps/cli/run/run.ts';
import { toleranceCommand } from '../../../../src/apps/cli/tolerance.ts';
import { settingsBeside } from '../../../../src/tools/project/load/files.ts';
import { readProject } from '../../../../src/tools/project/load/read-project.ts';
import { readSettings } from '../../../../src/tools/project/load/settings.ts';
import { stackFilesOf } from '../../../../src/tools/project/project.ts';
import { checkStack } from '../../../../src/tools/stack-check/check.ts';
import { verdictOf } from '../../../../src/tools/stack-check/result.ts';
import type { Caveat } from '../../../../src/tools/sweep/caveats.ts';
import { captured } from '../../../apps/cli/captured.ts';
import { holds, tolerance } from '../../../support/brief-library.ts';
import { withSteps } from '../../../support/report-steps.ts';
import type { System } from './system.ts';

/** What narrows the faults. Default options have none of it. */
export interface Narrowing {
  readonly spare?: readonly string[];
  readonly targets?: readonly string[];
  readonly by?: string;
  readonly kinds?: readonly ('crash' | 'clock' | 'isolate' | 'reboot')[];
  readonly duration?: string;
}

export interface Options {
  readonly narrowing: Narrowing;
  readonly seeds: readonly string[];
  readonly shards: number;
  /** These take long, so each case has one of them. */
  readonly search: 'tolerance' | 'tolerance()' | 'check';
}

const narrowings = fc.constantFrom<Narrowing>(
  { spare: ['worker2'] },
  { spare: ['managers', 'worker3'] },
  { targets: ['worker1'] },
  { by: 'zone' },
  { kinds: ['clock'] },
  { kinds: ['clock'], by: 'zone' },
  { kinds: ['isolate', 'reboot'] },
  { duration: '1s..20s' },
);

export const someOptions: fc.Arbitrary<Options> = fc.record({
  narrowing: fc.oneof(fc.constant({}), narrowings),
  seeds: fc.uniqueArray(fc.integer({ min: 1, max: 200 }).map(String), { minLength: 2, maxLength: 2 }),
  shards: fc.integer({ min: 1, max: 2 }),
  search: fc.constantFrom('tolerance', 'tolerance()', 'check'),
});

export interface Answer {
  readonly frontEnd: string;
  readonly verdict: string;
  readonly caveats: readonly Caveat[];
  /** For the message of a failed test. */
  readonly text: string;
}

const scriptIn = (project: string) => join(project, 'deploy.sh');

/** Whether one plain run fails with this message. */
export async function failsWith(
  project: string,
  symptom: string,
  faults: string,
  seed: string,
): Promise<boolean> {
  const { err } = await captured(() =>
    runCommand(scriptIn(project), { ...withSteps(), project, faults, seed, quiet: true }),
  );
  return err.includes(symptom);
}

export async function answersOf(
  project: string,
  system: System,
  options: Options,
  skipsSearch = false,
): Promise<readonly Answer[]> {
  const { by, ...rest } = options.narrowing;
  const narrowing = { ...rest, ...(by !== undefined && Object.keys(system.zones).length > 0 && { by }) };
  const given = { ...options, narrowing };
  // The zones come from the script, which the stack check does not run. And it spares no manager.
  const isCheckable =
    options.search === 'check' && Object.keys(system.zones).length === 0 && system.managers >= 3;
  const search = isCheckable ? stackCheck : options.search === 'tolerance' ? searchCommand : searchFunction;
  return [
    await campaign(project, given),
    await predicate(project, system, given),
    ...(skipsSearch ? [] : [await search(project, system, given)]),
  ];
}

async function campaign(project: string, { narrowing, seeds, shards }: Options): Promise<Answer> {
  const { kinds, duration, ...rest } = narrowing;
  const faults = {
    ...rest,
    ...(kinds && { faultKinds: kinds }),
    ...(duration && { faultDuration: duration }),
  };
  const flags = { ...withSteps(), ...faults, project, seeds, processes: 1, json: true };
  const outputs = [];
  for (let number = 1; number <= shards; number++)
    outputs.push(
      await captured(() => campaignCommand(scriptIn(project), { ...flags, shard: { number, of: shards } })),
    );
  const file = join(project, 'shards.json');
  writeFileSync(file, outputs.map(({ out }) => out).join(''));
  const { out, err } =
    (shards === 1 && outputs[0]) ||
    (await captured(() => mergeCommand([file], { ...withSteps(), json: true })));
  const { verdict, caveats = [] } = JSON.parse(out.trim().split('\n').at(-1) ?? '');
  return { frontEnd: 'campaign', verdict, caveats, text: `${err}${out.match(/"broken":\{.*?\}/g) ?? ''}` };
}

async function predicate(
  project: string,
  { isBareFile }: System,
  { narrowing, seeds }: Options,
): Promise<Answer> {
  const check = holds();
  const files = isBareFile ? { file: join(project, 'app.yml') } : { project, file: scriptIn(project) };
  const generated = plans({ ...files, faults: narrowing });
  let text = '';
  await captured(async () => {
    await check
      .assert(generated, { seed: Number(seeds[0]), numRuns: 1, endOnFailure: true })
      .catch((error) => {
        text = String(error.cause ?? error);
      });
    return 0;
  });
  return { frontEnd: 'holds', verdict: check.verdict, caveats: check.caveats, text };
}

/** A search never repairs, so it has to spare one or two managers, and the machine on which a script still runs. */
function searchOptions(
  project: string,
  { managers, script }: System,
  { narrowing: { spare = [], by }, seeds }: Options,
) {
  const spared = [
    ...spare,
    ...(managers < 3 ? ['managers'] : []),
    ...(script.length > 0 ? ['manager1'] : []),
  ];
  return { project, upTo: 1, momentSeeds: 0, seeds: seeds.slice(0, 1), spare: spared, ...(by && { by }) };
}

type Report = Awaited<ReturnType<typeof tolerance>>;

function answerOf({ properties, files }: Report, isMet: boolean): Answer {
  const examples = properties.flatMap(({ counterexamples }) => counterexamples);
  const isViolated = examples.some(({ verdict }) => verdict === 'violated');
  return {
    frontEnd: 'tolerance',
    verdict: isMet ? 'held' : isViolated ? 'violated' : 'not tested',
    caveats: files.flatMap(({ caveats = [] }) => caveats),
    text: JSON.stringify([examples, files.map(({ notes }) => notes)]),
  };
}

async function searchCommand(project: string, system: System, options: Options): Promise<Answer> {
  const flags = {
    ...withSteps(),
    ...searchOptions(project, system, options),
    require: 1,
    processes: 1,
    json: true,
  };
  const { code, out } = await captured(() => toleranceCommand([scriptIn(project)], flags));
  return answerOf(JSON.parse(out), code === 0);
}

async function searchFunction(project: string, system: System, options: Options): Promise<Answer> {
  const report = await tolerance(scriptIn(project), searchOptions(project, system, options));
  return answerOf(report, report.complete && report.tolerates >= 1);
}

/** As `swarmlab check`, without its search for fixes. */
async function stackCheck(project: string): Promise<Answer> {
  const stacks = stackFilesOf(readProject([project], {}));
  const result = await checkStack(stacks, readSettings(...settingsBeside(join(project, 'app.yml'))));
  const text = result.findings.map(({ name, breaks, when }) => `${name}: ${breaks} when ${when}`).join('; ');
  return { frontEnd: 'check', verdict: verdictOf(result), caveats: result.caveats, text };
}
