// The view model of a swarm's networks, configs and secrets, with the services that use them.

import { decodeBase64 } from '../../../simulation/model/encoding/base64.ts';
import type { Network, Service } from '../../../simulation/model/objects.ts';
import { predefinedLabel } from '../../../simulation/model/validate.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import { stackOf } from './service-view.ts';
import type { ObjectViewModel } from './view-model.ts';

/** Characters. */
const maxContentLength = 24;

/** False for the networks that come with every swarm or stack. */
export function isShownNetwork({ spec }: Network): boolean {
  const stack = stackOf(spec);
  const isDefault = stack !== undefined && spec.name === `${stack}_default`;
  return !spec.ingress && !isDefault && !spec.labels.some(([key]) => key === predefinedLabel);
}

export function objectViews(state: Reader): readonly ObjectViewModel[] {
  const services = state.list('service');
  const networks = state
    .list('network')
    .filter(isShownNetwork)
    .map(({ id, spec }): ObjectViewModel => {
      const users = services.flatMap((service) => attachmentOf(service, id));
      return { kind: 'network', name: spec.name, users };
    });
  const files = (['config', 'secret'] as const).flatMap((kind) =>
    state.list(kind).map(({ id, spec }): ObjectViewModel => {
      const users = services
        .filter((service) => service.spec.task.container[`${kind}s`].some((file) => file.id === id))
        .map((service) => ({ service: service.spec.name }));
      const content = kind === 'config' ? shortContent(spec.data) : undefined;
      return { kind, name: spec.name, ...(content && { content }), users };
    }),
  );
  return [...networks, ...files];
}

/** @param data base64 */
function shortContent(data: string): string | undefined {
  return data.length > 2 * maxContentLength ? undefined : shortLine(decodeBase64(data));
}

/** The content of a file, if it is one short line. */
export function shortLine(content: string): string | undefined {
  const text = content.trim();
  return text.length <= maxContentLength && /^[ -~]*$/.test(text) ? text : undefined;
}

function attachmentOf({ spec, endpoint }: Service, network: string): ObjectViewModel['users'] {
  if (!spec.task.networks.some(({ target }) => target === network)) return [];
  const virtualIp = endpoint?.virtualIps.find(({ networkId }) => networkId === network)?.addr.split('/')[0];
  return [{ service: spec.name, ...(virtualIp && { virtualIp }) }];
}
