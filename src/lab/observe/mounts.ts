// Converts mounts such as `data:/var/lib/data` and `/srv/www:/www:ro` to the syntax of `--mount`.

import type { Mount } from '../../simulation/model/spec.ts';
import { ScenarioFailure } from '../base/failure.ts';

const forms = 'data:/var/lib/data, /srv/www:/www:ro or type=tmpfs,target=/tmp';

/**
 * Converts a script's mount to the value of `--mount`.
 * @throws ScenarioFailure if it is malformed
 */
export function mountFlag(text: string): string {
  if (text.includes('=')) return text;
  const [, source, target, option] = /^([^:]+):([^:]+)(?::(ro))?$/.exec(text) ?? [];
  if (source === undefined || target === undefined) {
    throw new ScenarioFailure(`a mount must be like ${forms}, not ${JSON.stringify(text)}`);
  }
  const type = source.startsWith('/') ? 'bind' : 'volume';
  return mountText({ type, source, target, readOnly: option === 'ro' });
}

/** Formats a mount as the value of `--mount`. */
export function mountText({
  type,
  source,
  target,
  readOnly,
}: Pick<Mount, 'type' | 'source' | 'target' | 'readOnly'>): string {
  const from = source === '' ? '' : `,source=${source}`;
  return `type=${type}${from},target=${target}${readOnly ? ',readonly' : ''}`;
}
