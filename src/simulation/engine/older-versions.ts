// Compatibility with older API versions: drops request fields that the client's version does not have, and
// adds the response fields that it expects (moby: api/server/router).

import { isOlder } from '../model/engine-versions.ts';
import { info as infoType } from './api/info.ts';
import type * as api from './api.ts';
import { encodeAs, readJson } from './encoding/json.ts';

/**
 * Removes the fields of a service spec that are newer than `version` (swarm/helpers.go, adjustForAPIVersion).
 */
export function serviceAsOf(spec: api.ServiceSpec, version: string): api.ServiceSpec {
  if (!isOlder(version, '1.52')) return spec;
  const before = (newer: string): boolean => isOlder(version, newer);
  const { TaskTemplate: task, Mode } = spec;
  const { ContainerSpec: container, Placement, Resources } = task;
  return {
    ...spec,
    TaskTemplate: {
      ...task,
      ContainerSpec: container && before('1.46') ? containerAsOf(container, before) : container,
      Placement: Placement && before('1.40') ? { ...Placement, MaxReplicas: undefined } : Placement,
      Resources: Resources && {
        Limits:
          Resources.Limits && before('1.41') ? { ...Resources.Limits, Pids: undefined } : Resources.Limits,
        Reservations: Resources.Reservations,
      },
    },
    Mode: before('1.41') ? { ...Mode, ReplicatedJob: undefined, GlobalJob: undefined } : Mode,
  };
}

function containerAsOf(spec: api.ContainerSpec, before: (newer: string) => boolean): api.ContainerSpec {
  const { Healthcheck, Privileges, Configs } = spec;
  return {
    ...spec,
    OomScoreAdj: undefined,
    Mounts: spec.Mounts?.map((mount) =>
      mount.TmpfsOptions === undefined
        ? mount
        : { ...mount, TmpfsOptions: { ...mount.TmpfsOptions, Options: undefined } },
    ),
    ...(before('1.44') && {
      Privileges: Privileges && {
        ...Privileges,
        Seccomp: undefined,
        AppArmor: undefined,
        NoNewPrivileges: false,
        CredentialSpec:
          Privileges.CredentialSpec && before('1.40')
            ? { ...Privileges.CredentialSpec, Config: '' }
            : Privileges.CredentialSpec,
      },
      Healthcheck: Healthcheck && { ...Healthcheck, StartInterval: undefined },
    }),
    ...(before('1.41') && { CapabilityAdd: undefined, CapabilityDrop: undefined, Ulimits: undefined }),
    ...(before('1.40') && {
      Sysctls: undefined,
      Configs: Configs?.map((config) => config && { ...config, Runtime: undefined }),
    }),
  };
}

/** Adjusts an image list entry for `version` (image/image_routes.go, getImagesJSON). */
export function imageAsOf(image: api.ImageSummary, version: string): api.ImageSummary {
  const isUnnamed = image.RepoTags.length === 0 && image.RepoDigests.length === 0;
  return {
    ...image,
    ...(isUnnamed &&
      isOlder(version, '1.43') && { RepoTags: ['<none>:<none>'], RepoDigests: ['<none>@<none>'] }),
    ...(isOlder(version, '1.44') && { VirtualSize: image.Size }),
  };
}

/** From API 1.52, an inspected image omits its empty settings, and some other empty fields. */
export function imageDetailsAsOf(details: { readonly Config: object }, version: string): object {
  if (isOlder(version, '1.52')) return details;
  const isEmpty = (value: unknown): boolean =>
    !value || (typeof value === 'object' && Object.keys(value).length === 0);
  const withoutEmpty = (fields: object, names = Object.keys(fields)): object =>
    Object.fromEntries(
      Object.entries(fields).filter(([name, value]) => !(names.includes(name) && isEmpty(value))),
    );
  return {
    ...withoutEmpty(details, ['Parent', 'Comment', 'DockerVersion', 'Author']),
    Config: withoutEmpty(details.Config),
  };
}

/**
 * Adjusts `GET /info` for `version` (system/system_routes.go, getInfo). When Docker adds the legacy fields,
 * it sorts all fields by name.
 */
export function infoAsOf(info: api.Info, version: string): unknown {
  const commit = (value: api.Info['RuncCommit']): unknown =>
    isOlder(version, '1.49') ? { ...value, Expected: value.ID } : value;
  const legacyRegistryFields = {
    AllowNondistributableArtifactsCIDRs: null,
    AllowNondistributableArtifactsHostnames: null,
  };
  const current: object = Object(readJson(encodeAs(infoType, info)));
  return sortKeys({
    ...current,
    BridgeNfIptables: false,
    BridgeNfIp6tables: false,
    ContainerdCommit: commit(info.ContainerdCommit),
    RuncCommit: commit(info.RuncCommit),
    InitCommit: commit(info.InitCommit),
    RegistryConfig: isOlder(version, '1.47')
      ? { ...info.RegistryConfig, ...legacyRegistryFields }
      : info.RegistryConfig,
    SecurityOptions: isOlder(version, '1.25')
      ? info.SecurityOptions?.map((option) => option.replace(/^name=([^,]*).*$/, '$1'))
      : info.SecurityOptions,
  });
}

function sortKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortKeys);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(entries.map(([key, item]) => [key, sortKeys(item)]));
}
