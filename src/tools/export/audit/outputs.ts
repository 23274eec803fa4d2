// Predicts for the audit (audit.ts) what `$(COMMAND)` prints, for commands that build paths or read settings.

import type { Context } from './context.ts';
import { includeNamed, pathsOf } from './files.ts';
import { anyName, anyText, isKnown, ownProcess, temporaryFolder, unknown, type Values } from './values.ts';

/** Docker commands that print names or IDs of services. Those have neither dots nor slashes, so `anyName` fits. */
const listsServices =
  /^(?:service (?:ls|list)|stack services)(?: \w\S*)? (?:-q|--quiet|--format[ =]\{\{ ?\.(?:Name|ID) ?\}\})(?: \w\S*)?$/;

/** The possible outputs of a builtin or program, given its name and arguments. `unknown` for most commands. */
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
        ? [...pathsOf(first, context).map((path) => path ?? anyText), ...emptyIfFolderMissing(first, context)]
        : unknown;
    case 'mktemp': {
      if (args.some((arg) => /^-\w*p|^--tmpdir=/.test(arg))) return unknown;
      const isTemporary = first === '' || args.some((arg) => /^-\w*t|^--tmpdir/.test(arg));
      const template = `${isTemporary ? `${temporaryFolder}/` : ''}${first || 'XXX'}`;
      // macOS also takes a template without XXX.
      if (!/X{3}[^X/]*$/.test(template)) return ['', `${template}${anyName}`];
      return [template.replace(/X{3,}(?=[^X/]*$)/, anyName), ...emptyIfFolderMissing(template, context)];
    }
    case 'date':
      if (!args.some((arg) => /^\+(?:[\w:-]|%[YymdHMSsFTN])(?:[\w:.-]|%[YymdHMSsFTN])*$/.test(arg)))
        return unknown;
      return args.every((arg) => /^\+|^-u$|^--utc$/.test(arg)) ? [anyName] : [anyName, ''];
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

/** Returns `['']` if the folder of a path may be missing, because the tool then prints nothing. Otherwise `[]`. */
function emptyIfFolderMissing(path: string, context: Context): Values {
  const folder = path.replace(/[^/]*\/*$/, '');
  includeNamed(folder, context);
  const folderExists = pathsOf(folder, context).every(
    (each) => each !== undefined && context.files.isFolder(each),
  );
  return path !== '' && (folder === '' || folderExists) ? [] : [''];
}

/** Whether a command only selects or joins lines, or strips their comments and spaces. */
function keepsSettings([name, ...args]: readonly string[]): boolean {
  if (name === 'xargs') return args.every((arg) => /^-|^\\n$|\.env/.test(arg));
  if (name === 'sed') return args.some((arg) => /\/d$|^s\/.*\/=?\/g?$/.test(arg));
  return name === 'cat' || name === 'grep' || name === 'egrep' || (name === 'tr' && args[0] === '-d');
}

/** For each file that a command may read, its possible texts. An item is undefined if they are not known. */
function inputsOf(
  [name = '', ...args]: readonly string[],
  context: Context,
): readonly (readonly string[] | undefined)[] {
  const files = args.filter((arg) => !arg.startsWith('-')).slice(/grep|sed/.test(name) ? 1 : 0);
  if (files.length === 0) return [undefined];
  return files
    .flatMap((file) => (file === '' ? [] : pathsOf(file, context)))
    .map((path) => context.files.textsOf(path));
}

/**
 * Returns the names of the variables in the file that a pipeline such as `grep -v '^#' .env | xargs` reads.
 * Undefined for any other pipeline.
 * @param stages for each command, the lists of arguments that it may have
 */
export function settingsFrom(
  stages: readonly (readonly (readonly string[])[])[],
  context: Context,
): readonly string[] | undefined {
  if (!stages.flat().every(keepsSettings)) return undefined;
  const texts = (stages[0] ?? []).flatMap((args) => inputsOf(args, context));
  if (texts.includes(undefined)) return undefined;
  return [
    ...new Set(
      texts
        .flat()
        .join('\n')
        .match(/(?<!\S)[A-Za-z_]\w*(?= *=)/g),
    ),
  ];
}
