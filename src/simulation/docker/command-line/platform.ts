// The `--platform` flag of the commands for images that a machine already has.

/** `linux/arm64/v8` as the JSON of an OCI platform; undefined if it is empty. */
export function platformParameter(text: string): string | undefined {
  const [os, architecture = '', variant] = text.split('/');
  return text === '' ? undefined : JSON.stringify({ architecture, os, variant });
}
