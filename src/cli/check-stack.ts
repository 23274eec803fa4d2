// `swarmlab check` for a stack file or a real swarm: reads the files, runs the check and prints the report.

import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import process from 'node:process';
import { exitCodes } from '../base/exit-codes.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { fileText } from '../base/file-text.ts';
import { quoted } from '../base/shell-words.ts';
import { Progress, painter, print, printError } from '../io/output.ts';
import { checkWritable } from '../io/session-file.ts';
import { clusterFromFile } from '../io/swarm-file.ts';
import { checkProperty } from '../session/conditions/parse.ts';
import { type CheckSettings, checkStack, checkSwarm } from '../stack-check/check.ts';
import { checkAndFix, checkAndFixSwarm, unaccepted } from '../stack-check/check-with-fixes.ts';
import { inSwarm } from '../stack-check/existing-swarm.ts';
import type { ResultWithFixes } from '../stack-check/fixed-result.ts';
import { reportJunit } from '../stack-check/report-junit.ts';
import { reportMarkdown } from '../stack-check/report-markdown.ts';
import { reportText } from '../stack-check/report-text.ts';
import type { StackResult } from '../stack-check/result.ts';
import { noSettings, readSettings, type Settings } from '../stack-check/settings.ts';
import { showFinding } from '../stack-check/show.ts';
import type { StackFile } from '../stack-check/stack-file.ts';

/** Recognizes a stack file by its extension, or else by a top-level `services` key. */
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

/** File names that do not identify a stack. */
const genericName =
  /^(?:docker-)?(?:compose|stack|swarm|docker)(?:[.-](?:compose|stack|swarm|prod|production))*$/;

/** A valid stack name, from the name of the file or, if that is generic, of its folder. */
function stackName(file: string): string {
  const own = basename(file).replace(/\.ya?ml$/, '');
  const name = genericName.test(own) ? basename(dirname(resolve(file))) : own;
  return (
    name
      .toLowerCase()
      .replace(/[^a-z0-9]+/g, '-')
      .replace(/^-+|-+$/g, '') || 'stack'
  );
}

export interface StackFlags {
  readonly property?: readonly string[];
  readonly survive?: readonly string[];
  /** The number of the finding to replay. */
  readonly show?: number;
  readonly json?: boolean;
  readonly markdown?: boolean;
  /** Where to write the stack file with all fixes applied. */
  readonly fixed?: string;
  readonly junit?: string;
  /** The file of docker output that describes a real swarm. */
  readonly swarm?: string;
}

/**
 * Checks the services that already run in a real swarm.
 *
 * @param from the file of docker output that describes it
 * @returns the exit code
 */
export async function swarmCommand(from: string, flags: StackFlags): Promise<number> {
  return await runCheck(from, flags, '', () => {
    if (flags.fixed !== undefined)
      throw new ScenarioFailure('--fixed needs a stack file: name one, or remove the flag');
    const cluster = clusterFromFile(from, '--swarm');
    return {
      args: `--swarm ${from}`,
      check: (settings) => checkSwarm(cluster, settings),
      mend: (settings) => checkAndFixSwarm(cluster, settings),
    };
  });
}

/** @returns the exit code */
export async function stackCommand(file: string, flags: StackFlags): Promise<number> {
  return await runCheck(file, flags, `${file}: `, () => {
    const own = readStackFile(file);
    const { file: stack, ...swarmSettings } =
      flags.swarm === undefined ? { file: own } : inSwarm(own, clusterFromFile(flags.swarm, '--swarm'));
    return {
      args: flags.swarm === undefined ? file : `${file} --swarm ${flags.swarm}`,
      check: (settings) => checkStack(stack, { ...settings, ...swarmSettings }),
      mend: (settings) => checkAndFix(stack, { ...settings, ...swarmSettings }),
    };
  });
}

/** A stack or a swarm. */
interface Subject {
  /** The arguments that name it on the command line. */
  readonly args: string;
  check(settings: CheckSettings): Promise<StackResult>;
  mend(settings: CheckSettings): Promise<ResultWithFixes>;
}

/**
 * @param file the file in whose folder `swarmlab.yml` is looked up
 * @param prefix put before error messages
 * @returns the exit code
 */
async function runCheck(
  file: string,
  flags: StackFlags,
  prefix: string,
  read: () => Subject,
): Promise<number> {
  let progress: Progress | undefined;
  const onTrial = (_name: string, number: number, of: number): void => {
    progress ??= new Progress(of);
    progress.show(number - 1, 0);
  };
  try {
    if (flags.junit !== undefined) checkWritable(flags.junit, '--junit');
    if (flags.fixed !== undefined) checkWritable(flags.fixed, '--fixed');
    const { args, check, mend } = read();
    const settings = { ...settingsFor(file, flags), onTrial };
    if (flags.show !== undefined) {
      const found = await check(settings);
      progress?.end();
      await showFinding(
        { ...found, weaknesses: unaccepted(found, settings.accept) },
        flags.show,
        painter(process.stdout),
      );
      return exitCodes.passed;
    }
    const result = await mend(settings);
    progress?.end();
    if (flags.junit !== undefined) writeFileSync(flags.junit, reportJunit(result));
    if (flags.fixed !== undefined) writeFileSync(flags.fixed, result.mended);
    // The numbers of the findings depend on these flags, so printed commands repeat them.
    const { property = [], survive = [] } = flags;
    const repeatedFlags = [
      ...property.map((line) => `--property ${quoted(line)}`),
      ...survive.map((line) => `--survive ${quoted(line)}`),
    ];
    if (flags.json === true) print(JSON.stringify(result));
    else if (flags.markdown === true) print(reportMarkdown(result));
    else print(reportText(result, [args, ...repeatedFlags].join(' '), painter(process.stdout)));
    return result.weaknesses.length === 0 ? exitCodes.passed : exitCodes.failed;
  } catch (error) {
    progress?.end();
    if (!(error instanceof ScenarioFailure)) throw error;
    printError(prefix + error.message);
    return exitCodes.failed;
  }
}

/** Merges the flags into the settings of the `swarmlab.yml` next to the file. */
function settingsFor(file: string, { property = [], survive = [] }: StackFlags): Settings {
  for (const line of property) checkProperty('--property', line);
  const path = join(dirname(file), 'swarmlab.yml');
  const saved = existsSync(path) ? readSettings(fileText(readFileSync(path)), path) : noSettings;
  return {
    ...saved,
    properties: [...saved.properties, ...property],
    survive: [...saved.survive, ...survive],
  };
}
