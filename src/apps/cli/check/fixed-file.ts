// Keeps `--fixed`, which writes a corrected copy of a stack file, from overwriting another stack, as `swarmlab check
// --fixed prod.yml stack.yml` would.

import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { fileText } from '../../../lab/base/file-text.ts';
import { readYaml } from '../../../simulation/docker/compose/yaml/read.ts';
import { failureText } from '../../../simulation/docker/failure.ts';
import type { OutputFile } from '../../../tools/io/output-file.ts';
import { readBytes } from '../../../tools/project/load/files.ts';
import { namesIn, writtenImage } from '../../../tools/project/load/written.ts';

/** A file with such a name is meant for fixed copies, so the copy of any stack may overwrite it. */
const nameOfCopy = /fixed|mended/i;

/** @throws ScenarioFailure unless the target is new, the stack file itself, or like an earlier copy of it */
export function refuseOtherStack(target: OutputFile, original: Uint8Array): void {
  const { path, isStream } = target;
  if (isStream || !existsSync(path) || nameOfCopy.test(basename(path))) return;
  const existingText = fileText(readBytes(path, `--fixed ${path}`));
  const originalText = fileText(original);
  if (existingText.trim() === '' || existingText === originalText) return;
  const existing = servicesIn(existingText);
  const own = servicesIn(originalText);
  const common = existing.filter((service) => own.includes(service));
  // The stack may have gained or lost a service since the copy was made.
  if (common.length > existing.length / 2) return;
  throw target.refusal('that file is not a copy of this stack; name the file to write, such as fixed.yml');
}

/** The names of the services that have an image. Those of an override file usually have none. */
function servicesIn(text: string): readonly string[] {
  try {
    const contents = [readYaml(text)];
    return namesIn(contents, 'services').filter((service) => writtenImage(contents, service) !== '');
  } catch (error) {
    // `failureText` rethrows unexpected errors. A file that docker would reject has no services.
    failureText(error);
    return [];
  }
}
