// The link that opens a counterexample or a finding in a playground.

import { type Report, row } from './report.ts';

export interface LinkFlags {
  /** The address of the playground. */
  readonly playground?: string | undefined;
  /** The file of the page. */
  readonly html?: string | undefined;
  /** JSON has no links. */
  readonly json?: boolean | undefined;
}

/** `missing` says why there is no link, and `warning` that the link does not repeat its run. */
export type PlaygroundLink =
  | { readonly url: string; readonly warning?: string }
  | { readonly missing: string };

/** `name` says what the link opens, such as `Seed 7` or `Finding 2`. */
export type NamedLink = PlaygroundLink & { readonly name: string };

export function linkLine(link: PlaygroundLink): string {
  return 'url' in link ? link.url : `There is no link, because ${link.missing}.`;
}

/** Adds a hint about `--playground` to an HTML report that has a failure to watch, unless that flag was given. */
export function withLinkHint(report: Report, { html, playground }: LinkFlags): Report {
  const isWatchable = report.entries.some(({ rows }) => rows.some(({ label }) => label === 'watch'));
  if (html === undefined || playground !== undefined || !isWatchable) return report;
  const hint = 'If you host the playground, add --playground ADDRESS to get a link to each failure.';
  return { ...report, hints: [...(report.hints ?? []), ...row('', hint)] };
}
