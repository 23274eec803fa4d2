// Masks the lines of a trace. A trace contains whole messages, so it needs more than the masks for other text.

import { encodeBase64 } from '../../../simulation/model/encoding/base64.ts';
import { masked, ordinaryCredentials } from './masks.ts';
import { placeholder } from './rules.ts';

/** The content of a secret or config, or the credentials of a registry. No mask finds a password in base 64. */
const encodedValue = /("(?:data|auth|registryAuth)":")[\w+/=-]+(?=")/g;
/** A list of strings that a container receives. */
const containerWords = /(?<="(?:command|args|cmd|entrypoint|argv|test|env)":\[)(?:"(?:[^"\\]|\\.)*",?)+/g;
/** Shorter credentials are not hidden, because they occur inside too many other words. */
const minLength = 4;

/** Masks a line. In a container's arguments and variables, it even hides credentials that are numbers or words. */
export function maskedTraceLine(line: string): string {
  const credentials = ordinaryCredentials().filter(({ length }) => length >= minLength);
  return masked(line, 'replay')
    .replace(encodedValue, `$1${encodeBase64(placeholder)}`)
    .replace(containerWords, (words) =>
      credentials.reduce((rest, text) => rest.replaceAll(text, placeholder), words),
    );
}
