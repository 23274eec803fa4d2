// Reads the routing settings from Traefik's main (static) configuration file, and from the files of its file
// provider (traefik: pkg/cli/loader_file.go).
//
// Each file is flattened to a list of settings, such as `entrypoints.web.address=:80`. Only the parts that
// affect routing are kept, because the rest may be a secret. They configure the simulated proxy.

import { parse as parseToml, TomlError } from 'smol-toml';
import { parse as parseYaml, YAMLParseError } from 'yaml';
import { isIn } from '../../../simulation/model/images/known-images.ts';
import { isRecord } from '../../../simulation/model/is-record.ts';
import { flagsIn } from '../../../simulation/model/proxy/options.ts';
import { mainFileMark, traefikOptions } from '../../../simulation/model/proxy/traefik.ts';
import type { ProxyInput } from '../../../simulation/model/proxy/types.ts';
import { findUnknownKey } from './traefik-keys.ts';
import { isMisspelling, type MountedTexts, type Reading } from './types.ts';

/** Where Traefik looks for its main file. Version 1 uses `/root/.traefik`, and later ones `/root/.config`. */
const usualPaths = ['/etc/traefik', '/root/.config', '/root/.traefik', ''].flatMap((folder) =>
  ['toml', 'yaml', 'yml'].map((extension) => `${folder}/traefik.${extension}`),
);

/**
 * A pseudo-setting which says that part of a file was not understood. The simulated proxy looks for it, and
 * then treats its routes as uncertain.
 */
const notUnderstoodMark = 'unread';

/** The parts of the main file's settings to keep. A pattern that ends before the `=` drops the value. */
const mainParts = [
  /^providers\.(?:docker|swarm)(?:\.(?:swarmmode|\w*refreshseconds|exposedbydefault|network|constraints|watch|endpoint))?=.*/,
  /^providers\.(?:docker|swarm)\.defaultrule/,
  /^providers\.file\.(?:filename|directory)=.*/,
  /^providers\.(?!providersthrottle)\w+/,
  /^entrypoints\.[^.]+\.(?:address|asdefault|http\.(?:tls|middlewares|redirections\.entrypoint\.to))=.*/,
  /^entrypoints\.[^.]+\.http\.tls/,
  /^core\.defaultrulesyntax=.*/,
  new RegExp(`^${notUnderstoodMark}`),
  // The settings of Traefik 1.
  /^docker(?:\.(?:swarmmode|swarmmoderefreshseconds|exposedbydefault|network|constraints|watch|endpoint|domain))?=.*/,
  /^(?:defaultentrypoints|constraints|entrypoints\.[^.]+\.redirect\.entrypoint)=.*/,
  /^(?:entrypoints\.[^.]+\.(?:tls|auth\.forward)|docker|consul|etcd|zookeeper)\b/,
];
/** The parts to keep from the file provider's files: middlewares, TLS options and transports. */
const providerParts = [
  /^http\.middlewares\.[^.]+\.(?:chain\.middlewares|retry\.attempts)=.*/,
  /^http\.middlewares\.[^.]+\.forwardauth\.address=\w+:\/\/[\w.-]+/,
  /^http\.middlewares\.[^.]+\.\w+/,
  /^(?:tls\.options|http\.serverstransports)\.[^.=]+/,
];

export function readTraefik(texts: MountedTexts, input: ProxyInput): Reading {
  const flags = flagsIn(input.argv);
  // Version 1 also has `-c`.
  const pathFromFlag = (flags.get('configfile') ?? flags.get('c')?.match(/.*\.toml$/)?.[0])?.replace(
    /^(?:\.?\/)?/,
    '/',
  );
  const mainPath =
    pathFromFlag ?? usualPaths.find((path) => [...texts.keys()].some((target) => isIn(path, target)));
  const mainSettings = mainPath === undefined ? [] : settingsIn(mainPath, texts.get(mainPath));
  if (mainSettings === undefined) return { unread: 'its settings are in a file' };
  // Version 1 has other keys, and no `providers`.
  const unknownKey = mainSettings.some((each) => each.startsWith('providers.'))
    ? findUnknownKey(mainSettings)
    : undefined;
  const markedSettings = unknownKey === undefined ? mainSettings : [...mainSettings, notUnderstoodMark];
  // `mainFileMark` tells the simulated proxy to ignore its flags and variables, as Traefik does with a file.
  const settings = mainPath === undefined ? [] : [mainFileMark, ...partsOf(markedSettings, mainParts)];
  const options = traefikOptions({ ...input, settings });
  const providerPath = options.get('providers.file.directory') ?? options.get('providers.file.filename');
  const providerSettings = [...texts]
    .filter(([path]) => providerPath !== undefined && isIn(path, providerPath.replace(/^(?:\.?\/)?/, '/')))
    .flatMap(
      ([path, text]) => settingsIn(path, text) ?? (/\.(?:toml|ya?ml)$/.test(path) ? notUnderstoodMark : []),
    );
  // One file that does not parse stops the whole provider, so none of its definitions is known.
  const definitions = providerSettings.includes(notUnderstoodMark)
    ? []
    : partsOf(providerSettings, providerParts);
  const isTypo =
    unknownKey !== undefined &&
    !mainSettings.includes(notUnderstoodMark) &&
    isMisspelling(unknownKey.name, unknownKey.known);
  return {
    settings: [...settings, ...definitions],
    ...(isTypo && { mistake: { kind: 'unknown', place: mainPath ?? '', name: unknownKey.name } }),
  };
}

/** Of each setting, keeps only the text that the first matching pattern covers, without a URL's login. */
function partsOf(settings: readonly string[], patterns: readonly RegExp[]): readonly string[] {
  const parts = settings
    .map((setting) => setting.replace(/:\/\/.*@/, '://'))
    .flatMap((setting) => patterns.flatMap((pattern) => pattern.exec(setting)?.[0] ?? []).slice(0, 1));
  return [...new Set(parts)];
}

const maxSkippedLines = 20;

/**
 * The flattened settings of a TOML or YAML file; undefined if it cannot be read. A line that does not parse,
 * such as a line of a template, is skipped, and `notUnderstoodMark` is added.
 */
function settingsIn(path: string, text: string | undefined): readonly string[] | undefined {
  if (text === undefined || !/\.(?:toml|ya?ml)$/.test(path)) return undefined;
  const lines = text.split('\n');
  const parse = (content: string): unknown =>
    path.endsWith('.toml') ? parseToml(content) : parseYaml(content, { merge: true, logLevel: 'error' });
  for (let skipped = 0; skipped < maxSkippedLines; skipped++) {
    try {
      const content = parse(lines.join('\n')) ?? {};
      return [...flattened(content, ''), ...(skipped > 0 || !isRecord(content) ? [notUnderstoodMark] : [])];
    } catch (error) {
      const line = lineOf(error);
      if (line === undefined) return undefined;
      lines.splice(line - 1, 1);
    }
  }
  return undefined;
}

function lineOf(error: unknown): number | undefined {
  if (error instanceof TomlError) return error.line;
  return error instanceof YAMLParseError ? error.linePos?.[0].line : undefined;
}

/** Flattens nested settings to `a.b.c=VALUE`. Keys become lower case, except the names of definitions. */
function flattened(value: unknown, key: string): readonly string[] {
  if (Array.isArray(value)) return [`${key}=${value.filter((item) => typeof item === 'string')}`];
  if (!isRecord(value)) return [`${key}=${value ?? true}`];
  const entries = Object.entries(value);
  if (entries.length === 0) return [`${key}=true`];
  return entries.flatMap(([name, inner]) => {
    const step = /^(?:http|tls)\.\w+$/.test(key) ? name : name.toLowerCase();
    return flattened(inner, key === '' ? step : `${key}.${step}`);
  });
}
