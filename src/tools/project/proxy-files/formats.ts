// Which images take routes from files, and which of their mounts may be such files.

import { untagged } from '../../../simulation/model/images/image.ts';
import { type ImageProfile, profileOf, rowOf } from '../../../simulation/model/images/image-profile.ts';

export type Format = 'traefik' | 'nginx' | 'caddy' | 'other';

/** The format of a proxy's route files. Undefined if the image is no proxy, or takes its routes from labels. */
export function formatOf(image: string, profile: ImageProfile): Format | undefined {
  const kind = profile.kind ?? profileOf(profile.stated.base ?? image).kind;
  if (kind === 'traefik' || kind === 'nginx' || kind === 'caddy') return kind;
  if (rowOf(profile).routes !== undefined) return undefined;
  return profile.isProxy || kind === 'httpd' || isGateway(image) ? 'other' : undefined;
}

/** Whether an image only forwards requests, by rules that are not in the stack file. */
export function isGateway(image: string): boolean {
  return /(?:^|\/)(?:haproxy|envoy|kong|kong-gateway|varnish|krakend|apisix|tyk-gateway|nginx-proxy-manager)$/.test(
    untagged(image),
  );
}

const settingsPaths: Readonly<Record<Format, RegExp>> = {
  traefik: /\.(?:toml|ya?ml)$|traefik|conf|dynamic|rules/,
  nginx: /^\/etc\/nginx|\/nginx\/conf|\.(?:conf|template)$/,
  caddy: /^\/etc\/caddy|Caddyfile/,
  other:
    /\.(?:cfg|conf|ini|json|toml|vcl|ya?ml)$|\/etc\/(?:haproxy|envoy|kong|varnish|krakend)|\/apache2\/conf/,
};
const otherContent =
  /\.(?:pem|crt|key|log|sock)$|htpasswd|acme\.json|mime\.types|\/(?:ssl|tls|certs?|html|htdocs|logs?)(?:\/|$)/;

/** @param path of a file or a folder in the container */
export function mayHaveRoutes(format: Format, path: string): boolean {
  return settingsPaths[format].test(path) && !otherContent.test(path);
}
