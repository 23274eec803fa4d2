// Derives a service's restart policy from `deploy.restart_policy` or, if that is absent, from `restart`.

import type { RestartPolicy } from '../../../engine/api.ts';
import { CommandFailure } from '../../failure.ts';
import { integerAt, stringAt } from '../read.ts';
import type { Mapping } from '../value.ts';

/** @throws CommandFailure */
export function convertRestart(restart: string, policy: Mapping | undefined): RestartPolicy | undefined {
  if (policy !== undefined) {
    return {
      Condition: stringAt(policy, 'condition'),
      Delay: integerAt(policy, 'delay'),
      MaxAttempts: integerAt(policy, 'max_attempts'),
      Window: integerAt(policy, 'window'),
    };
  }
  const [name = '', ...rest] = restart.split(':');
  const attempts = rest.join(':');
  if (name === '' && restart !== '') {
    throw new CommandFailure('invalid restart policy format: no policy provided before colon');
  }
  if (attempts !== '' && !/^[-+]?[0-9]+$/.test(attempts)) {
    throw new CommandFailure('invalid restart policy format: maximum retry count must be an integer');
  }
  switch (name) {
    case '':
    case 'no':
      return undefined;
    case 'always':
    case 'unless-stopped':
      return { Condition: 'any' };
    case 'on-failure':
      return { Condition: 'on-failure', MaxAttempts: Number(attempts) };
    default:
      throw new CommandFailure(`unknown restart policy: ${restart}`);
  }
}
