// The page of `swarmlab run --html`: the chapters, the checks and the timeline of each run.

import { groupsOf } from '../../lab/base/groups.ts';
import { formatTime } from '../../lab/base/time.ts';
import { count } from '../../lab/base/wording.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { type Content, type Html, html } from '../report/html/html.ts';
import { badge, list, listSection, note, page, plate, preformatted, section } from '../report/html/page.ts';
import { verdictTags } from '../report/report.ts';
import type { Verdict } from '../sweep/evidence.ts';
import type { Picture } from './picture.ts';
import type { RecordedChapter } from './record.ts';
import { changesText } from './text.ts';

export interface NarratedRun {
  readonly title: string;
  readonly verdict: Verdict;
  /** The outcome in one line. */
  readonly summary: string;
  readonly chapters: readonly RecordedChapter[];
  readonly caveats: readonly string[];
  readonly timeline: Html;
}

/** @param runs one for each scenario of the file */
export function storyHtml(file: string, runs: readonly NarratedRun[]): string {
  const verdict = runs.find((run) => run.verdict !== 'held')?.verdict ?? 'held';
  const isAlone = runs.length === 1;
  const headline = (isAlone && runs[0]?.title) || count(runs.length, 'scenario');
  return page(
    {
      title: `swarmlab run ${file}`,
      verdict: verdictTags[verdict],
      headline,
      facts: runs.map(({ summary }) => summary),
    },
    runs.map(({ title, chapters, caveats, timeline }) => [
      section(isAlone ? 'Timeline' : title, plate(timeline)),
      section('Chapters', chapters.map(chapterHtml)),
      listSection('Caveats', caveats),
    ]),
  );
}

function chapterHtml(chapter: RecordedChapter, index: number, all: readonly RecordedChapter[]): Html {
  const { text, from, actions, changes, checks, picture } = chapter;
  const [heading, ...moreLines] = text.split('\n');
  return plate(
    html`<h3>${index + 1}. ${heading} <small>${formatTime(from).slice(0, -4)}</small></h3>`,
    [moreLines, actions].map((lines) => lines.length > 0 && preformatted(lines.join('\n'))),
    changes.length > 0 && html`<p>${changesText(chapter)}</p>`,
    !equalData(picture, all[index - 1]?.picture) && pictureHtml(picture),
    checks.length > 0 &&
      list(
        checks.map((check) => html`${badge(check.held ? 'held' : 'violated')} ${check.text}`),
        checks.length,
      ),
  );
}

function pictureHtml({ machines, services, omitted }: Picture): Content {
  const cards = machines.map(({ name, notes }, i) => {
    const containers = services.flatMap((service) =>
      groupsOf(service.images[i] ?? [], (image) => image).map(
        (alike) =>
          html`<span class="container">${alike.length > 1 && `${alike.length} × `}<b>${service.name}</b> ${alike[0]}</span>`,
      ),
    );
    const state = notes.find((each) => each === 'leader' || each === 'off');
    return html`<div class="machine ${state}"><b><svg width="12" height="12" aria-hidden="true"><circle cx="6" cy="6" r="5"/></svg> ${name}</b><small>${notes.join(', ')}</small>${containers}</div>`;
  });
  return [
    html`<div class="machines">${cards}</div>`,
    omitted > 0 && note(`Not drawn: ${count(omitted, 'further machine')}.`),
    services.map(({ name, pending }) => pending !== '' && note(`${name}: ${pending}`)),
  ];
}
