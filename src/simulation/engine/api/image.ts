// API types for images and registries.

import type { StringMap } from './common.ts';
import { healthConfig } from './container-spec.ts';
import {
  any,
  bool,
  instant,
  int64,
  labels,
  map,
  named,
  optional,
  pointer,
  slice,
  struct,
  type TypeOf,
  text,
} from './schema.ts';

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

const imageConfig = struct('v1.DockerOCIImageConfig', {
  User: optional(text),
  ExposedPorts: optional(map(any)),
  Env: optional(slice(text)),
  Entrypoint: optional(slice(text)),
  Cmd: optional(slice(text)),
  Volumes: optional(map(any)),
  WorkingDir: optional(text),
  Labels: optional(labels),
  StopSignal: optional(text),
  ArgsEscaped: optional(bool),
  Healthcheck: optional(pointer(healthConfig)),
  OnBuild: optional(slice(text)),
  Shell: optional(slice(text)),
});

export const imageDetails = struct('image.InspectResponse', {
  Id: named('ID', text),
  RepoTags: slice(text),
  RepoDigests: slice(text),
  Parent: text,
  Comment: text,
  Created: optional(text),
  DockerVersion: text,
  Author: text,
  Config: pointer(imageConfig),
  Architecture: text,
  Variant: optional(text),
  Os: text,
  OsVersion: optional(text),
  Size: int64,
  VirtualSize: optional(int64),
  GraphDriver: struct('storage.DriverData', { Data: labels, Name: text }),
  RootFS: struct('image.RootFS', { Type: optional(text), Layers: optional(slice(text)) }),
  Metadata: struct('image.Metadata', { LastTagTime: instant }),
});

/** A message of `POST /images/create`; one JSON object per line. */
export interface PullProgress {
  readonly status?: string | undefined;
  readonly id?: string | undefined;
  readonly errorDetail?: { readonly message: string } | undefined;
  readonly error?: string | undefined;
}

/** The body of `POST /build` from the simulated client. It is not part of Docker's API. */
export const buildRequest = struct('build.Request', {
  Dockerfile: optional(text),
  ContextHash: optional(text),
  Tags: optional(slice(text)),
  BuildArgs: optional(labels),
  Labels: optional(labels),
  Target: optional(text),
  Platforms: optional(slice(text)),
  Pull: optional(bool),
  /** The values of `X-Registry-Auth`, by registry domain. */
  RegistryAuth: optional(labels),
});
export type BuildRequest = TypeOf<typeof buildRequest>;

/** A message of `POST /build`; one JSON object per line. Exactly one field is set. */
export interface BuildMessage {
  readonly stream?: string;
  readonly warning?: string;
  readonly aux?: { readonly ID: string };
  readonly error?: string;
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
