// `swarmlab check STACK.yml` for the command line. Part of the rim: reads the file.

import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import process from 'node:process';
import { exitCodes } from '../base/exit-codes.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { fileText } from '../base/file-text.ts';
import { quoted } from '../base/shell-words.ts';
import { complain, Progress, painter, print } from '../io/output.ts';
import { checkSavePlace } from '../io/session-file.ts';
import { clusterFromFile } from '../io/swarm-file.ts';
import { checkProperty } from '../session/conditions/parse.ts';
import { type CheckSettings, checkStack, checkSwarm } from '../stack-check/check.ts';
import { checkAndMend, checkAndMendSwarm, unaccepted } from '../stack-check/check-with-fixes.ts';
import { inSwarm } from '../stack-check/existing-swarm.ts';
import type { MendedResult } from '../stack-check/fixed-result.ts';
import { reportJunit } from '../stack-check/report-junit.ts';
import { reportMarkdown } from '../stack-check/report-markdown.ts';
import { reportText } from '../stack-check/report-text.ts';
import type { StackResult } from '../stack-check/result.ts';
import { noSettings, readSettings, type Settings } from '../stack-check/settings.ts';
import { tellStory } from '../stack-check/show.ts';
import type { StackFile } from '../stack-check/stack-file.ts';

/** By its name, or by what it says: services at its top. Programs and data of other kinds have names that tell them. */
export function isStackFile(file: string): boolean {
  if (/\.(?:[cm]?[jt]sx?|json|sh|bash)$/.test(file)) return false;
  if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true) return false;
  if (/\.ya?ml$/i.test(file)) return true;
  return /^(?:"services"|'services'|services)\s*:/m.test(fileText(readFileSync(file)));
}

export function readStackFile(file: string): StackFile {
  const env = Object.entries(process.env).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, value] as const],
  );
  return { stack: stackName(file), text: fileText(readFileSync(file)), env: new Map(env) };
}

/** Names of files that say nothing of what is in them. */
const common = /^(?:docker-)?(?:compose|stack|swarm|docker)(?:[.-](?:compose|stack|swarm|prod|production))*$/;

/** After the file, or after its folder: a name that docker takes. */
function stackName(file: string): string {
  const own = basename(file).replace(/\.ya?ml$/, '');
  const name = common.test(own) ? basename(dirname(resolve(file))) : own;
  return (
    name
      .toLowerCase()
      .replace(/[^a-z0-9]+/g, '-')
      .replace(/^-+|-+$/g, '') || 'stack'
  );
}

export interface StackFlags {
  readonly promise: readonly string[];
  readonly survive: readonly string[];
  /** The number of a weakness whose story is told. */
  readonly show?: number;
  readonly json?: boolean;
  readonly markdown?: boolean;
  /** Where the stack file goes with all mends in it. */
  readonly mended?: string;
  readonly junit?: string;
  /** The file that a real swarm is taken from. */
  readonly swarm?: string;
}

/** What runs in a swarm already. @param from what docker printed of it @returns the exit code */
export async function swarmCommand(from: string, flags: StackFlags): Promise<number> {
  return await checked(from, flags, '', () => {
    if (flags.mended !== undefined)
      throw new ScenarioFailure('--mended writes a stack file, and none is named: leave it out');
    const cluster = clusterFromFile(from, '--swarm');
    return {
      named: `--swarm ${from}`,
      check: (settings) => checkSwarm(cluster, settings),
      mend: (settings) => checkAndMendSwarm(cluster, settings),
    };
  });
}

/** @returns the exit code */
export async function stackCommand(file: string, flags: StackFlags): Promise<number> {
  return await checked(file, flags, `${file}: `, () => {
    const own = readStackFile(file);
    const { file: stack, ...there } =
      flags.swarm === undefined ? { file: own } : inSwarm(own, clusterFromFile(flags.swarm, '--swarm'));
    return {
      named: flags.swarm === undefined ? file : `${file} --swarm ${flags.swarm}`,
      check: (settings) => checkStack(stack, { ...settings, ...there }),
      mend: (settings) => checkAndMend(stack, { ...settings, ...there }),
    };
  });
}

/** A stack or a swarm. */
interface Subject {
  /** As the command line names it. */
  readonly named: string;
  check(settings: CheckSettings): Promise<StackResult>;
  mend(settings: CheckSettings): Promise<MendedResult>;
}

/** @param file the one that the settings are beside @param prefix of complaints @returns the exit code */
async function checked(
  file: string,
  flags: StackFlags,
  prefix: string,
  read: () => Subject,
): Promise<number> {
  let progress: Progress | undefined;
  const told = (_name: string, number: number, of: number): void => {
    progress ??= new Progress(of);
    progress.show(number - 1, 0);
  };
  try {
    if (flags.junit !== undefined) checkSavePlace(flags.junit, '--junit');
    if (flags.mended !== undefined) checkSavePlace(flags.mended, '--mended');
    const { named, check, mend } = read();
    const settings = { ...settingsFor(file, flags), told };
    if (flags.show !== undefined) {
      const found = await check(settings);
      progress?.end();
      await tellStory(
        { ...found, weaknesses: unaccepted(found, settings.accept) },
        flags.show,
        painter(process.stdout),
      );
      return exitCodes.passed;
    }
    const result = await mend(settings);
    progress?.end();
    if (flags.junit !== undefined) writeFileSync(flags.junit, reportJunit(result));
    if (flags.mended !== undefined) writeFileSync(flags.mended, result.mended);
    // The numbers of weaknesses depend on what was asked for.
    const asked = [
      ...flags.promise.map((line) => `--promise ${quoted(line)}`),
      ...flags.survive.map((line) => `--survive ${quoted(line)}`),
    ];
    if (flags.json === true) print(JSON.stringify(result));
    else if (flags.markdown === true) print(reportMarkdown(result));
    else print(reportText(result, [named, ...asked].join(' '), painter(process.stdout)));
    return result.weaknesses.length === 0 ? exitCodes.passed : exitCodes.failed;
  } catch (error) {
    progress?.end();
    if (!(error instanceof ScenarioFailure)) throw error;
    complain(prefix + error.message);
    return exitCodes.failed;
  }
}

/** What stands in `swarmlab.yml` beside the file, and on the command line. */
function settingsFor(file: string, { promise, survive }: StackFlags): Settings {
  for (const line of promise) checkProperty('--property', line);
  const beside = join(dirname(file), 'swarmlab.yml');
  const said = existsSync(beside) ? readSettings(fileText(readFileSync(beside)), beside) : noSettings;
  return { ...said, promises: [...said.promises, ...promise], survive: [...said.survive, ...survive] };
}
