// What the mounted settings of a proxy say about routes. The files may hold secrets, so only this leaves the loader.

import type { WebAddress } from '../../../simulation/model/networking/web-address.ts';

export interface ProxyFiles {
  /** For Traefik, as `lab program --proxy-setting` takes them. */
  readonly settings?: readonly string[];
  readonly routes?: readonly FileRoute[];
  /** The hosts that it needs for every request, as far as is known. */
  readonly hosts?: readonly string[];
  /** The paths on the machine that are taken to be copies of files of the project. */
  readonly copies?: readonly (readonly [source: string, path: string])[];
  /** Why they may say more, as a clause. It quotes no value. */
  readonly unread?: string;
}

export interface FileRoute {
  /** With the port in the container. */
  readonly address: WebAddress;
  /** Any of them can answer. Empty if the proxy does. */
  readonly hosts: readonly string[];
  readonly resolvesOnce?: true;
}

/** The texts by their paths in the container. Undefined for a file or folder that the project lacks. */
export type MountedTexts = ReadonlyMap<string, string | undefined>;

export function unreadFile(path: string): string {
  return `its settings in ${path} were not read`;
}
