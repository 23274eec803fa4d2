// The `docker` suite: runs the real docker client against `serve` and the built-in client against the same
// state. Output and exit codes must be identical.

import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { differsByClock } from './ages.ts';
import { inner, type Line, type List, parseLine, readLists } from './lists.ts';
import { type Place, type Printed, Twins } from './twins.ts';

const ownLists = fileURLToPath(new URL('lists', import.meta.url));
const ownFiles = fileURLToPath(new URL('files', import.meta.url));
/** Realistic stack files. */
const stackFiles = fileURLToPath(new URL('../../simulation/docker/stacks/files', import.meta.url));
const program = 'docker';

/** A real client, and the lists that it runs against engines of its own version. Other versions word some messages differently. */
interface Client {
  readonly version: string;
  readonly folders: readonly string[];
}

export const client28: Client = {
  version: '28.2.2',
  folders: [ownLists, process.env.DOCKER_SCRIPTS ?? []].flat(),
};
export const client29: Client = { version: '29.5.2', folders: [`${ownLists}-29`] };

interface Tally {
  compared: number;
  agree: number;
}

/** The lists, by name. */
export function dockerParts({ folders }: Client): readonly string[] {
  return folders.flatMap(readLists).map(({ name }) => partOf(name));
}

function partOf(name: string): string {
  return name.replace(/\.txt$/, '');
}

/** Runs the lists of these names. */
export async function runDocker(
  { version, folders }: Client,
  print: (line: string) => void,
  parts: readonly string[],
): Promise<boolean> {
  const found = spawnSync(program, ['--version'], { encoding: 'utf8' });
  if (!`${found.stdout}`.includes(`version ${version},`)) {
    const what = found.error === undefined ? `another: ${found.stdout.trim()}` : 'none';
    print(`docker: SKIPPED: this needs the docker client ${version} on the path, and there is ${what}`);
    // CI must not pass without having compared anything.
    return process.env.CI === undefined;
  }
  const lists = folders.flatMap(readLists).filter(({ name }) => parts.includes(partOf(name)));
  const total: Tally = { compared: 0, agree: 0 };
  for (const list of lists) {
    const tally = await runList(list, version, print);
    total.compared += tally.compared;
    total.agree += tally.agree;
  }
  print(`docker: ${total.compared} command lines compared, ${total.agree} agree`);
  return total.compared === total.agree && total.compared > 0;
}

async function runList(
  { name, folder, lines }: List,
  engine: string,
  print: (line: string) => void,
): Promise<Tally> {
  const home = mkdtempSync(join(tmpdir(), 'swarmlab-docker-'));
  const place = makePlace(home, folder);
  const beginning = { seed: '1', cluster: { managers: 3, workers: 3, engine }, fresh: false };
  const twins = new Twins(beginning, place, program);
  await twins.open();
  const tally: Tally = { compared: 0, agree: 0 };
  try {
    for (const line of lines) await runLine(twins, line, tally, print);
  } catch (error) {
    tally.compared += 1;
    print(`${name}: stopped: ${error instanceof Error ? error.message : String(error)}`);
  } finally {
    twins.close();
    rmSync(home, { recursive: true, force: true });
  }
  return tally;
}

/** A folder with the files that lists refer to: the shared ones, and those next to a list. */
function makePlace(home: string, beside: string): Place {
  const folder = join(home, 'files');
  const config = join(home, 'config');
  mkdirSync(config);
  for (const files of [ownFiles, stackFiles]) cpSync(files, folder, { recursive: true });
  if (beside !== ownLists) cpSync(beside, folder, { recursive: true });
  const names = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) =>
    entry.isFile(),
  );
  const files = names.map((entry): [string, string] => {
    const path = join(entry.parentPath, entry.name);
    return [path.slice(folder.length + 1), readFileSync(path, 'utf8')];
  });
  return { folder, config, files: new Map(files) };
}

async function runLine(twins: Twins, line: Line, tally: Tally, print: (line: string) => void): Promise<void> {
  const outputs: string[] = [];
  for (const command of inner(line.text)) {
    outputs.push(await runText(twins, { ...line, text: command }, [], tally, print));
  }
  await runText(twins, line, outputs, tally, print);
}

/** @returns the output of the built-in client */
async function runText(
  twins: Twins,
  { place, text }: Line,
  outputs: readonly string[],
  tally: Tally,
  print: (line: string) => void,
): Promise<string> {
  const step = parseLine(text, outputs);
  if (step.does === 'lab') {
    twins.lab(step.words);
    return '';
  }
  const compared = await twins.compare(step.args, step);
  tally.compared += 1;
  const inOrder = (printed: Printed): Printed =>
    isUnordered(step.args) || listsImages(step.args) ? sorted(printed) : printed;
  const [theirs, ours] = [inOrder(compared.theirs), inOrder(compared.ours)];
  if (isUnordered(step.args)) {
    const found = twins.reunite();
    if (found.theirs !== found.ours) {
      print(
        `${place}: ${text}\n  the services are not the same:\n    docker: ${found.theirs}\n    ours:   ${found.ours}`,
      );
      return ours.stdout;
    }
  }
  const oursMeanwhile = () => compared.oursMeanwhile().map((each) => inOrder(each).stdout);
  const same =
    (steady(theirs.stdout) === steady(ours.stdout) ||
      differsByClock(theirs.stdout, ours.stdout, oursMeanwhile)) &&
    undated(theirs.stderr) === undated(ours.stderr) &&
    theirs.exitCode === ours.exitCode;
  if (same) tally.agree += 1;
  else print(`${place}: ${text}\n${difference(theirs, ours)}`);
  return ours.stdout;
}

/**
 * The real client processes some things in Go's random map order: the objects of a stack (D-E51), changed
 * variables (D-E30), multiple files of a service, and port ranges. The built-in client sorts them by name.
 */
function isUnordered([group, command = '', ...words]: readonly string[]): boolean {
  if (group === 'stack') return ['deploy', 'up', 'rm', 'remove', 'down'].includes(command);
  const chance = /^--(?:env-(?:add|rm)|secret|config)|^\d+-\d+:/;
  return group === 'service' && words.some((word) => chance.test(word));
}

/** The real client also lists an image's names in map order. This creates nothing, so the worlds stay equal. */
function listsImages([group, command = '']: readonly string[]): boolean {
  return group === 'images' || (group === 'image' && ['ls', 'list'].includes(command));
}

function sorted(printed: Printed): Printed {
  const lines = printed.stdout.split('\n').sort((a, b) => (a < b ? -1 : 1));
  return { ...printed, stdout: lines.join('\n') };
}

/**
 * How often a client repeats a waiting message within one second depends on its own clock, so consecutive
 * duplicates count as one. Messages about the service come from the engine and are compared line by line.
 */
function steady(text: string): string {
  return text.replace(/^(verify: Waiting \d+ seconds .*\n)\1+/gm, '$1');
}

/** The real client's warnings carry a wall-clock timestamp, in seconds. */
function undated(text: string): string {
  return text.replace(/^time="[^"]*"/gm, 'time=""');
}

/** A short excerpt at the first difference between two outputs. */
function difference(theirs: Printed, ours: Printed): string {
  const told: string[] = [];
  for (const stream of ['stdout', 'stderr'] as const) {
    if (theirs[stream] === ours[stream]) continue;
    const real = theirs[stream].split('\n');
    const own = ours[stream].split('\n');
    const at = real.findIndex((each, i) => each !== own[i]);
    const first = at < 0 ? real.length : at;
    const show = (lines: readonly string[]): string =>
      lines
        .slice(first, first + 3)
        .map((each) => JSON.stringify(each))
        .join(' ');
    told.push(`  ${stream}, line ${first + 1}:`, `    docker: ${show(real)}`, `    ours:   ${show(own)}`);
  }
  if (theirs.exitCode !== ours.exitCode)
    told.push(`  exit code: docker ${theirs.exitCode}, ours ${ours.exitCode}`);
  return told.join('\n');
}
