// API types for images and registries.

import type { StringMap } from './common.ts';
import { optional, struct, type TypeOf, text } from './schema.ts';

export interface Distribution {
  readonly Descriptor: { readonly mediaType: string; readonly digest: string; readonly size: number };
  readonly Platforms: readonly { readonly architecture: string; readonly os: string }[];
}

export interface ImageSummary {
  readonly Containers: number;
  readonly Created: number;
  readonly Id: string;
  readonly Labels: StringMap | null;
  readonly ParentId: string;
  readonly RepoDigests: readonly string[];
  readonly RepoTags: readonly string[];
  readonly SharedSize: number;
  readonly Size: number;
}

/** A message of `POST /images/create`; one JSON object per line. */
export interface PullProgress {
  readonly status?: string | undefined;
  readonly id?: string | undefined;
  readonly errorDetail?: { readonly message: string } | undefined;
  readonly error?: string | undefined;
}

export const authConfig = struct('registry.AuthConfig', {
  username: optional(text, 'Username'),
  password: optional(text, 'Password'),
  auth: optional(text, 'Auth'),
  email: optional(text, 'Email'),
  serveraddress: optional(text, 'ServerAddress'),
  identitytoken: optional(text, 'IdentityToken'),
  registrytoken: optional(text, 'RegistryToken'),
});
export type AuthConfig = TypeOf<typeof authConfig>;

export interface AuthResponse {
  readonly IdentityToken: string;
  readonly Status: string;
}

/** One step of `docker rmi` or a prune. Exactly one field is set. */
export interface ImageDeleteResponse {
  readonly Untagged?: string | undefined;
  readonly Deleted?: string | undefined;
}

export interface ImagesPruneReport {
  readonly ImagesDeleted: readonly ImageDeleteResponse[] | null;
  readonly SpaceReclaimed: number;
}
