// The types shared by the readers of proxy configuration files (nginx, Caddy, Traefik). The files may hold
// secrets, so only the routing facts in `ProxyFiles` leave the loader.
//
// The readers do not model every directive. A route with a `doubt`, and every route of a proxy with `unread`,
// is reported as unknown. Both fields hold a clause that the report prints as the reason.

import { editDistance } from '../../../lab/base/validate.ts';
import type { FixedRoute } from '../../../simulation/model/proxy/types.ts';

export interface ProxyFiles {
  /** For Traefik: the settings that affect routing, mostly as `KEY=VALUE` (`lab program --proxy-setting`). */
  readonly settings?: readonly string[];
  /** The first route that matches a request applies. */
  readonly routes?: readonly FileRoute[];
  /** The hosts that the proxy needs for every request, as far as is known. */
  readonly hosts?: readonly string[];
  /** The hosts that the proxy resolves once, at startup. It exits if one of them does not resolve. */
  readonly staticHosts?: readonly string[];
  /** Mount sources on the machine, each with the project file that it is assumed to be a copy of. */
  readonly copies?: readonly (readonly [source: string, path: string])[];
  /** Why all routes of the proxy are uncertain. It quotes no value from the files. */
  readonly unread?: string;
  /**
   * Set if the real proxy is certain to reject these files and exit. `target` is the mount with the error.
   */
  readonly refusal?: SettingsMistake & { readonly target: string };
}

/**
 * A route from a configuration file. The port of its address is the container port, not the published one.
 */
export interface FileRoute extends Omit<FixedRoute, 'service' | 'order' | 'port' | 'isUnknown'> {
  /** The upstream hosts, any of which can answer. Empty if the proxy answers the request itself. */
  readonly hosts: readonly string[];
  /** Why the real proxy may answer differently. */
  readonly doubt?: string;
}

/** What a route does with a request. */
export type Handling = Pick<FileRoute, 'hosts' | 'status' | 'redirectsTo' | 'connectTimeout' | 'doubt'>;

export interface SettingsMistake {
  readonly kind: 'syntax' | 'unknown' | 'misplaced' | 'arguments' | 'duplicate' | 'undefined';
  /** Such as `/etc/nginx/nginx.conf:12`. */
  readonly place: string;
  /** The name of the directive or key. Empty for a syntax error. */
  readonly name: string;
}

/**
 * The result of a reader. read.ts turns `mistake` into a `refusal` if the proxy is sure to see these files.
 */
export interface Reading extends Omit<ProxyFiles, 'refusal' | 'copies'> {
  readonly mistake?: SettingsMistake;
}

export interface ReaderInput {
  readonly texts: MountedTexts;
  readonly env: ReadonlyMap<string, string>;
  /** The entrypoint and the command of the service. */
  readonly argv: readonly string[];
  /** The image is the official one, so it has no further modules or files. */
  readonly isOfficial: boolean;
}

/** The texts by their paths in the container. Undefined for a file or folder that the project lacks. */
export type MountedTexts = ReadonlyMap<string, string | undefined>;

export function unreadFile(path: string): string {
  return `its settings in ${path} were not read`;
}

/**
 * The reason for a directive that is not modelled. Quotes only a plain name, as other text may be a secret.
 */
export function notUnderstood({
  place,
  name = '',
}: {
  readonly place: string;
  readonly name?: string;
}): string {
  return `${/^[a-z_]{2,30}$/.test(name) ? `${name} at ` : ''}${place} is not understood`;
}

/**
 * Whether a name is one edit away from a known name. Such a name is certainly a typo, because no real
 * directive that is missing from the tables is that close to a listed one.
 */
export function isMisspelling(name: string, known: Iterable<string>): boolean {
  return name.length > 4 && [...known].some((each) => editDistance(name, each) === 1);
}
