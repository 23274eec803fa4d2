// The links to the causes of a tolerance search.

import type { Subject } from '../run/check-test.ts';
import type { ToleranceReport } from '../tolerance/result.ts';
import { linkToRun, type PlaygroundLink } from './playground-link.ts';
import { fileContent } from './tolerance-content.ts';

export interface CauseLink {
  readonly title: string;
  /** The command that repeats its run. */
  readonly replay: string;
  readonly link: PlaygroundLink;
}

/** @param subjects the test of each file; none after a merge */
export async function causeLinks(
  address: string,
  { files }: ToleranceReport,
  subjects: readonly Subject[],
): Promise<readonly CauseLink[]> {
  const links: CauseLink[] = [];
  for (const [i, file] of files.entries())
    for (const { title, shown } of fileContent(file).causes)
      links.push({
        title: files.length > 1 ? `${file.file}: ${title}` : title,
        replay: shown.example.replay,
        link: await linkToRun(address, subjects[i], shown.example),
      });
  return links;
}
