// Applies the rules of the table of well-known images: the settings with which a server exits at its start. Containers
// and the stack check both ask here.

import type { ContainerSpec } from '../spec.ts';
import { parseImage, tagOf } from './image.ts';
import { type Build, buildOf, isIn, type RefusalRule, rowOfImage } from './known-images.ts';
import { hasSetting, type Settings } from './service-program.ts';

export interface StartRefusal {
  readonly reason: RefusalRule['reason'] | 'missing' | 'missing secret';
  /** The settings that the server rejects. */
  readonly refuses: readonly string[];
  /** The variables that it lacks. Setting one of them is enough. */
  readonly requires: readonly string[];
  /** The server starts if it has data from an earlier run. */
  readonly isOnlyWithoutData: boolean;
}

/** A port on which a well-known server does not listen, and those on which it does. */
export interface ClosedPort {
  readonly port: number;
  readonly open: readonly number[];
}

/** Whether a mount at this path replaces a program of the image. */
export const programPath = /entrypoint(?:\.sh)?$|\/s?bin(?:\/|$)/;

/**
 * Why the image's own entrypoint would exit.
 * @param settings `argv` has the arguments of that entrypoint, and `mounts` also the targets of configs and secrets
 * @param isSet whether a variable has a value, or may have one. Default: whether it or `NAME_FILE` has one in `settings`
 */
export function refusalsOf(
  image: string,
  settings: Settings,
  isSet = (name: string): boolean => hasSetting(settings, name) || hasSetting(settings, `${name}_FILE`),
): readonly StartRefusal[] {
  const build = buildOf(image);
  if (build === undefined || (build.requires ?? build.refuses) === undefined) return [];
  if (!startsServer(build, settings.argv)) return [];
  const { settingsFile } = rowOfImage(image);
  if (settings.mounts.some((target) => programPath.test(target) || settingsFile?.test(target))) return [];
  const requires = build.requires?.split(' ') ?? [];
  const missing: StartRefusal = {
    reason: 'missing',
    refuses: [],
    requires,
    isOnlyWithoutData: !build.requiresAlways,
  };
  const rules = (build.refuses ?? []).filter(({ tags }) => tags?.test(versionOf(image)) ?? true);
  return [
    ...(requires.length === 0 || requires.some(isSet) ? [] : [missing]),
    ...rules.flatMap((rule) =>
      rule.unless !== undefined && isSet(rule.unless) ? [] : (brokenRule(rule, settings) ?? []),
    ),
    ...rules.flatMap((rule) => missingSecret(rule, settings) ?? []),
  ];
}

export function startSettings({ args, env, mounts, configs, secrets }: ContainerSpec): Settings {
  return { argv: args, env, mounts: [...mounts, ...configs, ...secrets].map(({ target }) => target) };
}

/** With one of these, a server prints something and exits. */
export const helpFlag = /^(?:-[?V]|--(?:help|version|describe-config|print-defaults))$/;

/** An entrypoint checks its settings only before it starts the server. */
export function startsServer({ cmd }: Build, args: readonly string[]): boolean {
  const [first] = args;
  const isServer = first === undefined || first.startsWith('-') || first === cmd?.[0];
  return isServer && !args.some((word) => helpFlag.test(word));
}

/** The image's tag. Empty for a digest with a tag such as `latest`, which may have named any version. */
function versionOf(image: string): string {
  const tag = tagOf(image);
  if (parseImage(image).digest !== undefined) return /\d/.test(tag) ? tag : '';
  return tag || 'latest';
}

function brokenRule(rule: RefusalRule, settings: Settings): StartRefusal | undefined {
  const { reason, unless, isOnlyWithoutData = false } = rule;
  const refuses = rule.settings
    .split(' ')
    .filter((setting) => hasSetting(settings, setting))
    .filter((setting) => reason !== 'also in a file' || hasSetting(settings, `${setting}_FILE`));
  if (refuses.length === 0) return undefined;
  return { reason, refuses, requires: unless === undefined ? [] : [unless], isOnlyWithoutData };
}

const secretsFolder = '/run/secrets/';

/** An entrypoint that reads `NAME_FILE` fails if that file is missing. No image has files in the folder of secrets. */
function missingSecret(rule: RefusalRule, { env, mounts }: Settings): StartRefusal | undefined {
  if (rule.reason !== 'also in a file') return undefined;
  const targets = mounts.map((target) => (target.startsWith('/') ? target : secretsFolder + target));
  const refuses = rule.settings
    .split(' ')
    .map((name) => `${name}_FILE`)
    .filter((name) => {
      const path = env.findLast((entry) => entry.startsWith(`${name}=`))?.slice(name.length + 1);
      return path?.startsWith(secretsFolder) && !targets.some((target) => isIn(path, target));
    });
  if (refuses.length === 0) return undefined;
  // Docker's guide to rotating a secret restarts MySQL, with its data, after it has removed the secret.
  return { reason: 'missing secret', refuses, requires: [], isOnlyWithoutData: true };
}
