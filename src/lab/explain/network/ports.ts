// Answers `lab explain PORT`: which service publishes the port and how, or why no service does.

import { equalData } from '../../../simulation/model/equal.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import { type Message, mentions, msg } from '../catalogue/message.ts';
import type { ChainLink, Draft } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { causesOf } from '../origins/causes.ts';
import { list } from '../phrases.ts';
import type { RunRecord } from '../record.ts';
import { recordedServices } from '../unknown-subject.ts';

/**
 * Explains a port. If the service that publishes it has a problem, explains that service instead.
 * @param subject such as `8080`, `:8080`, `53/udp` or `port 8080`; for anything else the result is undefined
 */
export function explainPort(
  record: RunRecord,
  subject: string,
  explainService: (service: Service) => Draft,
): Draft | undefined {
  const [, number, protocol = 'tcp'] = /^(?:port |:)?(\d{1,5})(?:\/(tcp|udp|sctp))?$/.exec(subject) ?? [];
  if (number === undefined) return undefined;
  const publisher = publisherOf(record, Number(number), protocol);
  const ofService = publisher && explainService(publisher);
  if (ofService !== undefined && (!ofService.isWell || mentions(ofService.line, 'notServing')))
    return ofService;
  const { clause, chain } = publication(record, Number(number), protocol);
  return { subject, line: msg('because', `${number}/${protocol}`, clause), chain, isWell: true };
}

/** The service that publishes a port, even if no running manager knows it. Its containers may still answer. */
export function publisherOf(record: RunRecord, port: number, protocol: string): Service | undefined {
  return [...(record.state()?.list('service') ?? []), ...recordedServices(record)].find(
    (service) => entryOf(service, port, protocol) !== undefined,
  );
}

function entryOf({ endpoint }: Service, port: number, protocol: string) {
  return endpoint?.ports.find((each) => each.publishedPort === port && each.protocol === protocol);
}

/**
 * Says which service publishes a port, with the causes of the last change to its ports. If there is none,
 * names a service that publishes the number with another protocol or has it as a target port. Failing that,
 * says whether the port was published earlier.
 */
export function publication(
  record: RunRecord,
  port: number,
  protocol: string,
): { readonly clause: Message; readonly chain: readonly ChainLink[] } {
  const name = `${port}/${protocol}`;
  const lastPortChange = (test: (before: Service | undefined, after: Service | undefined) => boolean) => {
    const change = record
      .changesOf('service')
      .findLast(({ event }) =>
        test(
          event.action === 'create' ? undefined : event.before,
          event.action === 'remove' ? undefined : event.after,
        ),
      );
    return change && chainOf(causesOf(record, change));
  };
  const chainFor = ({ id }: Service) =>
    lastPortChange(
      (before, after) => after?.id === id && !equalData(before?.spec.endpoint, after.spec.endpoint),
    ) ?? [];
  const publisher = publisherOf(record, port, protocol);
  const entry = publisher && entryOf(publisher, port, protocol);
  if (publisher && entry)
    return {
      clause: msg('publishesPort', publisher.spec.name, name, entry.targetPort, entry.publishMode === 'host'),
      chain: chainFor(publisher),
    };
  const near = record
    .state()
    ?.list('service')
    .find(({ endpoint }) =>
      endpoint?.ports.some((each) => each.publishedPort === port || each.targetPort === port),
    );
  const publishes = (service: Service | undefined) =>
    service !== undefined && entryOf(service, port, protocol) !== undefined;
  const dropped = lastPortChange((before, after) => publishes(before) && !publishes(after));
  if (near === undefined)
    return { clause: msg('notPublished', name, dropped !== undefined), chain: dropped ?? [] };
  const ports = (near.endpoint?.ports ?? []).map((each) => `${each.publishedPort}/${each.protocol}`);
  return { clause: msg('publishesOthers', name, near.spec.name, list(ports, 2)), chain: chainFor(near) };
}
