// The link that opens a counterexample or a finding in a playground.

/** `missing` says why there is none. */
export type PlaygroundLink = { readonly url: string } | { readonly missing: string };

export function linkLine(link: PlaygroundLink): string {
  return 'url' in link ? link.url : `There is no link, because ${link.missing}.`;
}

/** That of a cause in a tolerance search. */
export interface CauseLink {
  readonly title: string;
  /** The command that repeats its run. */
  readonly replay: string;
  readonly link: PlaygroundLink;
}
