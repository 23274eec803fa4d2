// Mounts as a script gives them: `data:/var/lib/data`, `/srv/www:/www:ro`, or docker's own `type=tmpfs,target=/tmp`.

import { ScenarioFailure } from '../base/failure.ts';
import type { Mount } from '../model/spec.ts';

const forms = 'data:/var/lib/data, /srv/www:/www:ro or type=tmpfs,target=/tmp';

/** A mount of a script as docker's flag has it. @throws ScenarioFailure for what is none */
export function mountFlag(text: string): string {
  if (text.includes('=')) return text;
  const [, source, target, option] = /^([^:]+):([^:]+)(?::(ro))?$/.exec(text) ?? [];
  if (source === undefined || target === undefined) {
    throw new ScenarioFailure(`a mount must be like ${forms}, not ${JSON.stringify(text)}`);
  }
  const type = source.startsWith('/') ? 'bind' : 'volume';
  return mountText({ type, source, target, readOnly: option === 'ro' });
}

/** As docker's flag has it. */
export function mountText({
  type,
  source,
  target,
  readOnly,
}: Pick<Mount, 'type' | 'source' | 'target' | 'readOnly'>): string {
  const from = source === '' ? '' : `,source=${source}`;
  return `type=${type}${from},target=${target}${readOnly ? ',readonly' : ''}`;
}
