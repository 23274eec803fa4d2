// Runs a failing test with `--html` and `--playground`, and opens the link of each entry of its page.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { exitCodes } from '../../../../src/lab/base/exit-codes.ts';
import { folderWith } from '../../../tools/project/folders.ts';
import { textOf } from '../../../tools/report/reports.ts';
import { inProcess } from '../../cli/in-process.ts';
import type { FailingTest } from './failing-tests.ts';
import { factsIn } from './title-facts.ts';
import { Visit } from './visit.ts';

export interface FollowedLink {
  readonly title: string;
  /** Empty if the link opens paused, and the page shows every fact of the title. */
  readonly problems: readonly string[];
}

export async function followLinks({ files, args }: FailingTest): Promise<readonly FollowedLink[]> {
  const folder = folderWith(files);
  const { code, err } = await inProcess(
    [...args, '--html', 'report.html', '--playground', 'http://playground.test/'],
    folder,
  );
  if (code === exitCodes.usage) throw new Error(err);
  const plates = readFileSync(join(folder, 'report.html'), 'utf8').split('<div class="plate">');
  const followed: FollowedLink[] = [];
  for (const plate of plates.filter((each) => each.includes('<dt>watch</dt>'))) {
    const title = textOf(/<h3>(?:<span.*?<\/span>)?(.*?)<\/h3>/.exec(plate)?.[1] ?? '');
    const text = /<a href="[^"#]*(#[^"]*)"/.exec(plate)?.[1];
    const remarks = textOf(plate).match(/There is no link[^.]*|warning: the link[^.]*/g) ?? [];
    followed.push({ title, problems: [...remarks, ...(text ? await problemsOf(title, text) : [])] });
  }
  return followed;
}

async function problemsOf(title: string, text: string): Promise<readonly string[]> {
  const page = await Visit.of({ kind: 'link', text });
  const facts = factsIn(title, page);
  return [
    ...page.notices.map((notice) => JSON.stringify(notice)),
    ...(page.frame.speed === 0 ? [] : ['the page is not paused']),
    ...(facts.length > 0 ? [] : ['title-facts.ts knows no fact of this title']),
    ...facts.flatMap(({ fact, isShown }) => (isShown ? [] : `the page does not show "${fact}"`)),
  ];
}
