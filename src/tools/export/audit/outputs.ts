// What a command substitution prints, for the commands with which scripts make paths and read their settings.

import type { Context } from './context.ts';
import { pathsOf } from './files.ts';
import { anyName, anyText, isKnown, ownProcess, temporaryFolder, unknown, type Values } from './values.ts';

/** The name of a service has neither dots nor slashes. */
const listsServices =
  /^(?:service (?:ls|list)|stack services)(?: \w\S*)? (?:-q|--quiet|--format[ =]\{\{ ?\.(?:Name|ID) ?\}\})(?: \w\S*)?$/;

/** @param args a command that is no function */
export function outputOf([name, ...args]: readonly string[], context: Context): Values {
  const operands = args.filter((arg) => !arg.startsWith('-'));
  const [first = ''] = operands;
  const isOnePath =
    operands.length === 1 && isKnown(first) && args.every((arg) => /^(?!-)|^-[-fem]$/.test(arg));
  switch (name) {
    case 'pwd':
      return context.variables.get('PWD');
    case 'dirname':
      return isOnePath ? [first.replace(/\/*[^/]+\/*$/, '') || (first.startsWith('/') ? '/' : '.')] : unknown;
    case 'basename':
      return isOnePath ? [first.replace(/\/+$/, '').replace(/.*\//s, '')] : unknown;
    case 'readlink':
    case 'realpath':
      return isOnePath && (name === 'realpath' || args.length > 1)
        ? pathsOf(first, context).map((path) => path ?? anyText)
        : unknown;
    case 'mktemp':
      if (args.some((arg) => /^-\w*p|^--tmpdir=/.test(arg))) return unknown;
      return [
        first === '' || args.some((arg) => /^-\w*t|^--tmpdir/.test(arg))
          ? `${temporaryFolder}/${anyName}`
          : first.replace(/X{3,}/, anyName),
      ];
    case 'date':
      return args.some((arg) => /^\+(?:[\w:-]|%[YymdHMSsFTN])(?:[\w:.-]|%[YymdHMSsFTN])*$/.test(arg))
        ? [anyName]
        : unknown;
    case 'hostname':
    case 'whoami':
      return args.every((arg) => name === 'hostname' && arg === '-s') ? [anyName] : unknown;
    case 'docker':
      return listsServices.test(args.join(' ')) ? ['', anyName, `${anyName}\n${anyName}`] : unknown;
    case 'seq':
      return operands.length === args.length ? [`${anyName} ${anyName}`] : unknown;
    case 'jobs':
      return /^-r?pr?$/.test(args.join()) ? [ownProcess] : unknown;
    default:
      return unknown;
  }
}

/** Whether a command only selects or joins lines, or strips their comments and spaces. */
function keepsSettings([name, ...args]: readonly string[]): boolean {
  if (name === 'xargs') return args.every((arg) => /^-|^\\n$|\.env/.test(arg));
  if (name === 'sed') return args.some((arg) => /\/d$|^s\/.*\/=?\/g?$/.test(arg));
  return name === 'cat' || name === 'grep' || name === 'egrep' || (name === 'tr' && args[0] === '-d');
}

/** For a pipeline such as `grep -v '^#' .env | xargs`: the names in the file. Undefined for any other pipeline. */
export function settingsFrom(
  pipeline: readonly (readonly string[])[],
  context: Context,
): readonly string[] | undefined {
  const [[, ...args] = []] = pipeline;
  if (args.length === 0 || !pipeline.every(keepsSettings)) return undefined;
  const files = args
    .filter((arg) => !arg.startsWith('-'))
    .slice(/grep|sed/.test(pipeline[0]?.[0] ?? '') ? 1 : 0);
  const texts = files.flatMap((file) => pathsOf(file, context)).map((path) => context.files.textsOf(path));
  if (texts.length === 0 || texts.includes(undefined)) return undefined;
  return [
    ...new Set(
      texts
        .flat()
        .join('\n')
        .match(/(?<!\S)[A-Za-z_]\w*(?= *=)/g),
    ),
  ];
}
