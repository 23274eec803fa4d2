// How an HTML report opens a counterexample or a finding in the playground.

import { type Content, html } from './html.ts';
import { command, note } from './page.ts';
import { linkLine, type PlaygroundLink } from './playground-link.ts';

/** A row for `rows`. @param line the command that opens it */
export function watchRow(
  line: string | undefined,
  link: PlaygroundLink | undefined,
): readonly [string, Content] {
  const opener =
    link &&
    ('url' in link
      ? html`<p><a href="${link.url}" rel="noreferrer">Open it in the playground</a></p>`
      : note(linkLine(link)));
  return ['Watch it', (line ?? opener) !== undefined && [opener, line && command(line)]];
}
