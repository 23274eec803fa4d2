// Reads the files of shards, for `swarmlab campaign merge` and `swarmlab tolerance merge`.

import { readFileSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { fileText } from '../../lab/base/file-text.ts';
import { filesBelow } from '../../tools/io/folder.ts';
import { printError } from '../../tools/io/output.ts';
import { messageOf } from '../../tools/io/session-file.ts';
import type { Gap } from '../../tools/sweep/gaps.ts';
import {
  hasNoCampaign,
  isEmpty,
  problemsOf,
  type ShardFile,
  type ShardFormat,
  type ShardOutcome,
} from '../../tools/sweep/merge.ts';
import type { ShardRecord } from '../../tools/sweep/shard.ts';

export interface Shards<O, R> {
  readonly outcomes: readonly O[];
  readonly records: readonly R[];
  /** Why they are not a whole sweep. */
  readonly problems: readonly Gap[];
}

/** @param paths files, or folders that contain them */
export function readShards<O extends ShardOutcome, R extends ShardRecord>(
  paths: readonly string[],
  format: ShardFormat<O, R>,
): Shards<O, R> {
  const files: ShardFile<O, R>[] = [];
  const unreadable: Gap[] = [];
  for (const source of paths) {
    try {
      files.push(...filesAt(source, format));
    } catch (error) {
      unreadable.push({ subject: source, message: `${source}: ${messageOf(error)}` });
    }
  }
  for (const { name } of files.filter(({ outcomes }) => outcomes.some(hasNoCampaign)))
    printError(
      `note: ${name} is from an earlier release, so merge cannot tell whether other shards are missing`,
    );
  return {
    outcomes: files.flatMap(({ outcomes }) => outcomes),
    records: files.flatMap(({ summaries }) => summaries.flatMap(({ run }) => run ?? [])),
    problems: [...unreadable, ...problemsOf(files, format)],
  };
}

function filesAt<O extends ShardOutcome, R extends ShardRecord>(
  source: string,
  format: ShardFormat<O, R>,
): readonly ShardFile<O, R>[] {
  const stats = statSync(source, { throwIfNoEntry: false });
  if (stats === undefined) throw new ScenarioFailure('there is no such file or folder');
  if (!stats.isDirectory()) return [{ name: source, ...format.read(fileText(readFileSync(source))) }];
  const files = filesBelow(source).flatMap((name) => {
    const bytes = readFileSync(name);
    const output = format.read(fileText(bytes));
    // The folder may hold other things, such as a JUnit report or `.gitkeep`.
    const looksLikeShard = !basename(name).startsWith('.') && (bytes.length === 0 || /\.jsonl?$/.test(name));
    return !isEmpty(output) || (looksLikeShard && !format.ignoresOtherJson) ? [{ name, ...output }] : [];
  });
  if (files.length === 0) throw new ScenarioFailure(`there is no result of \`${format.command}\` in it`);
  return files;
}
