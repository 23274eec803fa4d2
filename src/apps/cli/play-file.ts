// `swarmlab play --html`: writes the playground as one file.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { inFile, ScenarioFailure, UsageError } from '../../lab/base/failure.ts';
import { fileText } from '../../lab/base/file-text.ts';
import { packText } from '../../lab/session/plan/link.ts';
import { print, printError } from '../../tools/io/output.ts';
import { OutputFile } from '../../tools/io/output-file.ts';
import { outputKinds } from '../../tools/io/output-kinds.ts';
import { LessonError } from '../../tools/lessons/parse.ts';
import { hiddenRecording } from '../../tools/run/hidden-recording.ts';
import { readPageFile, withStart } from '../serve/page-files.ts';
import { archiveOf, type FileStart, oneFileHtml } from '../web/one-file/format.ts';
import { readLesson } from './learn/lesson-files.ts';
import type { RunFlags } from './run/flags.ts';
import { recordFile } from './run/record-file.ts';

/**
 * @param file what the page opens on. Default: the services of `--swarm`, or else the sandbox
 * @throws ScenarioFailure if that cannot be read or run, or the target cannot be written
 */
export async function writePlayground(
  target: string,
  file: string | undefined,
  flags: RunFlags,
  present?: boolean,
): Promise<void> {
  const output = new OutputFile('--html', target, outputKinds.playground);
  const start = await startOf(file, flags);
  if (present && !(start && 'world' in start))
    throw new UsageError(
      '--present shows a run, and a lesson has none: name a scenario, or remove --present',
    );
  const html = await oneFileHtml(await archiveOf(readPageFile), start);
  // As bytes, because a mask could match a part of the compressed page.
  const content = Buffer.from(withStart(html, { present }));
  output.write(content);
  if (!output.isStream)
    print(
      `Wrote ${target} (${(content.length / 1e6).toFixed(1)} MB). Open it in a browser; it needs no server or network.`,
    );
}

async function startOf(file: string | undefined, flags: RunFlags): Promise<FileStart | undefined> {
  const path = file ?? flags.swarm;
  if (path === undefined) return undefined;
  if (/\.(?:md|markdown)$/i.test(path)) return await lessonStart(path, flags);
  const recorded = await recordFile(file, flags);
  const { text, difference } = await hiddenRecording(recorded.text).catch((error) => {
    throw inFile(path, error);
  });
  if (difference !== undefined)
    printError(
      `warning: with its passwords hidden, the page does not replay the run: ${difference}. To see the run with them, remove --html`,
    );
  return { world: { name: basename(path), text }, isPaused: recorded.hasFailed };
}

/** A lesson is written to be handed out, and its checks depend on its values, so nothing in it is hidden. */
async function lessonStart(path: string, { seed, ...others }: RunFlags): Promise<FileStart> {
  if (Object.keys(others).length > 0)
    throw new UsageError(`${path} is a lesson, which takes only --seed: remove the other flags of a run`);
  try {
    readLesson(path);
  } catch (error) {
    throw error instanceof LessonError ? new ScenarioFailure(error.message) : error;
  }
  const data = await packText(fileText(readFileSync(path)));
  return { lesson: `#${new URLSearchParams({ lesson: 'text', ...(seed !== undefined && { seed }), data })}` };
}
