// The link that opens a counterexample or a finding in a playground.

/** `missing` says why there is no link, and `warning` that the link does not repeat its run. */
export type PlaygroundLink =
  | { readonly url: string; readonly warning?: string }
  | { readonly missing: string };

/** `name` says what the link opens, such as `Seed 7` or `Finding 2`. */
export type NamedLink = PlaygroundLink & { readonly name: string };

export function linkLine(link: PlaygroundLink): string {
  return 'url' in link ? link.url : `There is no link, because ${link.missing}.`;
}
