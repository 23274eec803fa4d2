// The scenarios that come with swarmlab, which `run` and `play` accept by name.

import { existsSync, readdirSync } from 'node:fs';
import { join, parse } from 'node:path';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { nearestWord } from '../../lab/base/validate.ts';
import { includedFolder } from './included-folder.ts';

/** @param name without its extension */
export function includedScenario(name: string): string | undefined {
  const file = includedFiles().find((each) => parse(each).name === name);
  return file && join(includedFolder, file);
}

function includedFiles(): readonly string[] {
  return readdirSync(includedFolder).filter((file) => /\.(?:ts|sh)$/.test(file));
}

/**
 * Returns the path of the included scenario of this name, unless the user has such a file. A name with an extension
 * is never ours, so that a missing `backup.sh` of the user's cannot pass.
 * @throws ScenarioFailure if there is neither, and an included scenario has a similar name
 */
export function fileOrIncluded(path: string): string {
  if (existsSync(path) || !/^[\w-]+(?:\.ts|\.sh)?$/.test(path)) return path;
  const included = includedScenario(path);
  if (included !== undefined) return included;
  const nearest = nearestWord(
    parse(path).name,
    includedFiles().map((file) => parse(file).name),
  );
  if (nearest === undefined) return path;
  throw new ScenarioFailure(`${path}: there is no such file; did you mean the included scenario ${nearest}?`);
}
