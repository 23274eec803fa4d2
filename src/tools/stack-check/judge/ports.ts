// Finds requests that go to a port on which a program does not listen, as when a proxy's label names a published port.
// Requests alone cannot reveal this for an unknown image, because its simulated program answers on any port.

import { tcpPortsOf } from '../../../lab/observe/addresses.ts';
import type { ClosedPort } from '../../../simulation/model/images/refusals.ts';
import { closedProbePort, usualPorts } from '../../project/services/ports.ts';
import type { StackService } from '../../project/services/services.ts';
import { list, msg } from '../catalogue/message.ts';
import { acceptedGuess } from './guesses.ts';
import type { ServiceTrial, Violation } from './violation.ts';

/**
 * The port in the service's proxy labels, and the ports on which it listens instead. Undefined if the label may be
 * right.
 */
export function closedPort(service: StackService): ClosedPort | undefined {
  const { addresses = [], labels } = service.routing?.link ?? {};
  const wanted = labels?.exposure.pools.map(({ port }) => port).filter((port) => port > 0) ?? [];
  const [port] = wanted;
  if (port === undefined || addresses.every(({ isOwn }) => isOwn)) return undefined;
  const published = tcpPortsOf(service.spec);
  // With `8080:3000`, the stack file itself shows that the program listens on 3000, so a label for 8080 is wrong.
  const isOuterPort = published.some(({ publishedPort }) => publishedPort === port);
  const open = usualPorts(service) ?? (isOuterPort ? published.map(({ targetPort }) => targetPort) : []);
  return open.length === 0 || wanted.some((each) => open.includes(each)) ? undefined : { port, open };
}

/** The target of the service's published port, if its image does not listen there. */
export function closedTarget(service: StackService): ClosedPort | undefined {
  return service.probe?.kind === 'published port' ? closedProbePort(service) : undefined;
}

export function wrongPort({ service, trial }: ServiceTrial): Violation | undefined {
  if (trial.group !== 'deploy') return undefined;
  const target = closedTarget(service);
  const closed = target ?? closedPort(service);
  if (closed === undefined) return undefined;
  const why = msg('usualPorts', service.image, list(closed.open.map(String)));
  return {
    name: 'address-fails',
    concern: 'answers',
    breaks: msg('nothingListens', service.name, closed.port),
    why,
    cause: target ? ['ports'] : ['deploy', 'labels'],
    guesses: target ? [] : acceptedGuess(service, 'address-fails', why, 'it listens there too'),
  };
}
