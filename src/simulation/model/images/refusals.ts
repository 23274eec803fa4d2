// Finds the settings with which a well-known server exits at its start, by the rules of the image table. Both the
// simulated containers and the stack check use this file.

import type { ContainerSpec } from '../spec.ts';
import { parseImage, tagOf } from './image.ts';
import {
  type Build,
  buildOf,
  type DataLock,
  isIn,
  type RefusalRule,
  rowOfImage,
  serverTag,
} from './known-images.ts';
import { hasSetting, type Settings } from './service-program.ts';

export interface StartRefusal {
  readonly reason:
    | RefusalRule['reason']
    | 'missing'
    | 'missing secret'
    | 'also in a file'
    | 'other version'
    | 'locked';
  /** The settings that the server rejects, the version of its data, or the file that is locked. */
  readonly refuses: readonly string[];
  /** The variables that it lacks. Setting one of them is enough. */
  readonly requires: readonly string[];
  /** The server starts if it has data from an earlier run. */
  readonly isOnlyWithoutData: boolean;
  /** The server's exit code. Default: 1. */
  readonly exitCode?: number | undefined;
}

/** A port on which a well-known server does not listen, and the ports on which it does. */
export interface ClosedPort {
  readonly port: number;
  readonly open: readonly number[];
}

/** Whether a mount at this path replaces a program of the image. */
export const programPath = /entrypoint(?:\.sh)?$|\/s?bin(?:\/|$)|^\/usr(?:\/local)?\/?$/;

/**
 * Why the image's own entrypoint would exit.
 * @param settings `argv` has the arguments of that entrypoint, and `mounts` also the targets of configs and secrets
 * @param mayBeSet whether a variable may have a value that `settings` lacks
 */
export function refusalsOf(
  image: string,
  settings: Settings,
  mayBeSet = (_name: string): boolean => false,
): readonly StartRefusal[] {
  const build = buildOf(image);
  if (build === undefined || (build.requires ?? build.refuses ?? build.fileVariables) === undefined)
    return [];
  const { argv, mounts } = settings;
  if (!hasServerArguments(build, argv) || mounts.some((target) => programPath.test(target))) return [];
  const { settingsFile } = rowOfImage(image);
  const hasSettingsFile =
    mounts.some((target) => settingsFile?.test(target)) || mountsSettings(build, mounts);
  const isSet = (name: string): boolean =>
    (build.fileVariables === undefined ? [name] : [name, `${name}_FILE`]).some(
      (each) => hasSetting(settings, each) || mayBeSet(each),
    );
  const mayRestore = mounts.some((target) => build.backupPath?.test(target));
  const requires = hasSettingsFile || mayRestore ? [] : (build.requires?.split(' ') ?? []);
  const missing: StartRefusal = {
    reason: 'missing',
    refuses: [],
    requires,
    isOnlyWithoutData: !build.requiresAlways,
  };
  const tag = versionTag(image, build);
  const rules = (build.refuses ?? []).filter(
    ({ tags, unless, isCheckedFirst }) =>
      (tags?.test(tag) ?? true) && (isCheckedFirst || !hasSettingsFile) && !(unless && isSet(unless)),
  );
  return [
    ...(requires.length === 0 || requires.some(isSet) ? [] : [missing]),
    ...fileRefusals(build, settings),
    ...rules.flatMap((rule) => brokenRule(rule, settings) ?? []),
  ];
}

/** Whether a mount contains the directory from which the server reads its settings. */
export function mountsSettings({ settingsPath }: Build, targets: readonly string[]): boolean {
  return settingsPath !== undefined && targets.some((target) => isIn(settingsPath, target));
}

export function lockedRefusal({ file, exitCode }: DataLock): StartRefusal {
  return { reason: 'locked', refuses: [file], requires: [], isOnlyWithoutData: false, exitCode };
}

export function startSettings({ args, env, mounts, configs, secrets }: ContainerSpec): Settings {
  return { argv: args, env, mounts: [...mounts, ...configs, ...secrets].map(({ target }) => target) };
}

/** With one of these, a server prints something and exits. */
export const helpFlag = /^(?:-[?V]|--(?:help|version|describe-config|print-defaults))$/;

/** Whether the arguments start the server. Only then does an entrypoint check the settings. */
export function hasServerArguments({ cmd, alias }: Build, args: readonly string[]): boolean {
  const [first] = args;
  const isServer = first === undefined || first.startsWith('-') || first === cmd?.[0] || first === alias;
  return isServer && !args.some((word) => helpFlag.test(word));
}

/** The tag that gives the server's version. Empty for a pinned tag such as `latest`, which may be any version. */
export function versionTag(image: string, build: Build): string {
  const tag = tagOf(image);
  const isPinned = parseImage(image).digest !== undefined;
  return isPinned && !/\d/.test(tag) ? '' : serverTag(build, tag || 'latest');
}

function brokenRule(rule: RefusalRule, settings: Settings): StartRefusal | undefined {
  const { reason, unless, isOnlyWithoutData = false } = rule;
  const refuses = rule.settings.split(' ').filter((setting) => hasSetting(settings, setting));
  if (refuses.length === 0) return undefined;
  return { reason, refuses, requires: unless === undefined ? [] : [unless], isOnlyWithoutData };
}

const secretsFolder = '/run/secrets/';

/** Checks the `NAME_FILE` variables. Only a file in /run/secrets is known to be missing: no image has files there. */
function fileRefusals({ fileVariables, readsFilesOnce }: Build, settings: Settings): readonly StartRefusal[] {
  const { env, mounts } = settings;
  const names = fileVariables?.split(' ').filter((name) => hasSetting(settings, `${name}_FILE`)) ?? [];
  const targets = mounts.map((target) => (target.startsWith('/') ? target : secretsFolder + target));
  const isMissing = (variable: string): boolean => {
    const path = env.findLast((entry) => entry.startsWith(`${variable}=`))?.slice(variable.length + 1) ?? '';
    return path.startsWith(secretsFolder) && !targets.some((target) => isIn(path, target));
  };
  const refusal = (reason: StartRefusal['reason'], refuses: readonly string[]): readonly StartRefusal[] =>
    refuses.length === 0
      ? []
      : [{ reason, refuses, requires: [], isOnlyWithoutData: readsFilesOnce === true }];
  return [
    ...refusal(
      'also in a file',
      names.filter((name) => hasSetting(settings, name)),
    ),
    ...refusal('missing secret', names.map((name) => `${name}_FILE`).filter(isMissing)),
  ];
}
