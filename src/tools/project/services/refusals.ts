// Predicts whether a well-known image exits at startup because of a service's settings (a refusal). Only what
// the stack file states counts as evidence. The rules are in the table of well-known images.

import type { Storage } from '../../../lab/observe/data/storage.ts';
import { isMapping, isSequence, type Mapping, printValue } from '../../../simulation/docker/compose/value.ts';
import type { ImageProfile } from '../../../simulation/model/images/image-profile.ts';
import { isIn } from '../../../simulation/model/images/known-images.ts';
import { refusalsOf, type StartRefusal, startSettings } from '../../../simulation/model/images/refusals.ts';
import type { ContainerSpec } from '../../../simulation/model/spec.ts';
import type { ProxyFiles, SettingsMistake } from '../proxy-files/types.ts';

export type Refusal = (
  | StartRefusal
  /** A mistake in a settings file of a proxy. */
  | (Pick<StartRefusal, 'refuses' | 'requires'> & {
      readonly reason: 'settings file';
      readonly mistake: SettingsMistake;
    })
) & {
  /** The name of a mount that lets the image start if it has data from an earlier run. */
  readonly unlessDataIn: string | undefined;
};

export interface RefusalEvidence {
  readonly image: string;
  readonly profile: ImageProfile;
  readonly container: ContainerSpec;
  readonly storage: readonly Storage[];
  readonly hasEnvFile: boolean;
  readonly proxyFiles: ProxyFiles | undefined;
  /** What each stack file says about the service, before interpolation. */
  readonly definitions: readonly Mapping[];
}

/** Why the image would exit at startup. Prefers a reason that holds whether or not a volume has data. */
export function refusalOf(evidence: RefusalEvidence): Refusal | undefined {
  const { image, profile, container, storage, hasEnvFile, proxyFiles, definitions } = evidence;
  const mistake = proxyFiles?.refusal;
  if (mistake !== undefined)
    return {
      reason: 'settings file',
      mistake,
      refuses: [mistake.target],
      requires: [],
      unlessDataIn: undefined,
    };
  // The rules describe the original entrypoint, which a Dockerfile or `entrypoint:` (`command`) may replace.
  if (profile.build === undefined || profile.stated.base !== undefined || container.command.length > 0)
    return undefined;
  const written = definitions.flatMap(writtenVariables).filter((entry) => entry.includes('='));
  const certain = {
    ...startSettings(container),
    env: container.env.filter((entry) => written.includes(entry)),
  };
  // Any other listed variable may get its value only when the stack is deployed.
  const uncertain = container.env.filter((entry) => !written.includes(entry)).map(nameOf);
  const refusals = refusalsOf(
    image,
    certain,
    (setting) => hasEnvFile || uncertain.includes(nameOf(setting)),
  ).map((refusal) => {
    // Existing data may let the image start, but not if it is in a mount that the rule rejects.
    const data = storage.find(
      ({ holdsData, target }) => holdsData && !refusal.refuses.some((path) => isIn(target, path)),
    );
    return { ...refusal, unlessDataIn: refusal.isOnlyWithoutData ? data?.name : undefined };
  });
  return refusals.find(({ unlessDataIn }) => unlessDataIn === undefined) ?? refusals[0];
}

function nameOf(variable: string): string {
  return variable.replace(/=.*/s, '');
}

/**
 * The `environment` as written, as `NAME=VALUE`. An entry that differs from the deployed one uses
 * interpolation, so it may be empty on the user's machine.
 */
function writtenVariables(definition: Mapping): readonly string[] {
  const environment = definition.get('environment');
  if (isMapping(environment))
    return [...environment].map(([name, value]) => (value === null ? name : `${name}=${printValue(value)}`));
  return isSequence(environment) ? environment.map(printValue) : [];
}

/** The service's refusal, unless existing data in a mount could let the image start. */
export function certainRefusal({ refusal }: { readonly refusal: Refusal | undefined }): Refusal | undefined {
  return refusal?.unlessDataIn === undefined ? refusal : undefined;
}

/** Whether a mount at the old data directory stops the server. Reports name only that cause, not the missed data. */
export function hasOldDataMount(service: { readonly refusal: Refusal | undefined }): boolean {
  return certainRefusal(service)?.reason === 'old data directory';
}
