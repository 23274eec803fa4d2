// `--credential-spec`: where the credentials of a managed service account are found.

import type { ConfigReference, CredentialSpec } from '../../engine/api.ts';

/** Parses `config://name`, `file://path` or `registry://key`; undefined for an empty string. */
export function readCredentialSpec(text: string): CredentialSpec | undefined {
  const [, source, value = ''] = /^(config|file|registry):\/\/(.*)$/s.exec(text) ?? [];
  if (source === undefined) return undefined;
  return {
    Config: source === 'config' ? value : '',
    File: source === 'file' ? value : '',
    Registry: source === 'registry' ? value : '',
  };
}

/** Replaces the config's name with its ID, which the engine expects. */
export function withConfigId(
  credential: CredentialSpec,
  configs: readonly ConfigReference[],
): CredentialSpec {
  const named = configs.find(({ ConfigName }) => ConfigName === credential.Config);
  return credential.Config === '' || named === undefined
    ? credential
    : { ...credential, Config: named.ConfigID };
}
