// Parses a Dockerfile into instructions: directives, comments, continuation lines, flags and heredocs.

import { attempt, ParseFailure } from '../../model/failure.ts';
import { splitWords } from './words.ts';

export interface Instruction {
  /** In upper case. */
  readonly keyword: string;
  /** The leading `--name=value` words. */
  readonly flags: ReadonlyMap<string, string>;
  /** The text after the flags, with continuation lines joined. */
  readonly argument: string;
  /** The whole instruction on one line. */
  readonly text: string;
  /** The lines of its heredocs. */
  readonly heredocs: readonly string[];
  /** The number of its first line, from 1. */
  readonly line: number;
}

export interface Dockerfile {
  readonly instructions: readonly Instruction[];
  readonly escapeCharacter: string;
}

const copyFlags = ['chmod', 'chown', 'exclude', 'link'];

/** The flags of each instruction. */
const keywords: ReadonlyMap<string, readonly string[]> = new Map([
  ['ADD', [...copyFlags, 'checksum', 'keep-git-dir', 'unpack']],
  ['ARG', []],
  ['CMD', []],
  ['COPY', [...copyFlags, 'from', 'parents']],
  ['ENTRYPOINT', []],
  ['ENV', []],
  ['EXPOSE', []],
  ['FROM', ['platform']],
  ['HEALTHCHECK', ['interval', 'retries', 'start-interval', 'start-period', 'timeout']],
  ['LABEL', []],
  ['MAINTAINER', []],
  ['ONBUILD', []],
  ['RUN', ['device', 'mount', 'network', 'security']],
  ['SHELL', []],
  ['STOPSIGNAL', []],
  ['USER', []],
  ['VOLUME', []],
  ['WORKDIR', []],
]);

const maxLineLength = 65_535;

/** An error in an instruction, worded as the daemon's. */
export function parseFailure(line: number, reason: string): ParseFailure {
  return new ParseFailure(`dockerfile parse error on line ${line}: ${reason}`);
}

/** @throws ParseFailure */
export function parseDockerfile(text: string): Dockerfile {
  const lines = text.replace(/^\uFEFF/, '').split(/\r*\n/);
  if (lines.some(({ length }) => length > maxLineLength)) {
    throw new ParseFailure(`dockerfile line greater than max allowed size of ${maxLineLength}`);
  }
  const escapeCharacter = escapeDirective(lines);
  const instructions: Instruction[] = [];
  let next = 0;
  while (next < lines.length) {
    const line = next + 1;
    let joined = '';
    for (let continues = true; continues && next < lines.length; next++) {
      const part = lines[next] ?? '';
      if (/^\s*(#|$)/.test(part)) {
        continues = next >= line;
        continue;
      }
      const trimmed = part.trimEnd();
      continues = trimmed.endsWith(escapeCharacter) && !trimmed.endsWith(escapeCharacter.repeat(2));
      joined += continues ? trimmed.slice(0, -1) : part;
    }
    if (joined.trim() === '') continue;
    const instruction = parseInstruction(joined.trim(), line);
    const start = next;
    for (const { end, stripsTabs } of heredocsOf(instruction)) {
      while ((stripsTabs ? lines[next]?.replace(/^\t+/, '') : lines[next]) !== end) {
        if (++next >= lines.length) throw parseFailure(line, 'unterminated heredoc');
      }
      next++;
    }
    instructions.push({ ...instruction, heredocs: lines.slice(start, next) });
  }
  if (instructions.length === 0) throw new ParseFailure('file with no instructions');
  return { instructions, escapeCharacter };
}

/** Directives are the comments of the form `# name=value` at the very top. */
function escapeDirective(lines: readonly string[]): string {
  for (const line of lines) {
    const [, name, value = ''] = /^#\s*(syntax|escape|check)\s*=(.+)$/i.exec(line.trim()) ?? [];
    if (name === undefined) break;
    if (name.toLowerCase() !== 'escape') continue;
    const token = value.trim();
    if (token === '`' || token === '\\') return token;
    throw new ParseFailure(`invalid escape token '${token}' does not match \` or \\`);
  }
  return '\\';
}

function parseInstruction(text: string, line: number): Omit<Instruction, 'heredocs'> {
  const [word, afterKeyword] = splitFirstWord(text);
  const keyword = word.toUpperCase();
  const known = keywords.get(keyword);
  if (known === undefined) throw parseFailure(line, `unknown instruction: ${word}`);
  const flags = new Map<string, string>();
  let argument = afterKeyword;
  while (argument.startsWith('--')) {
    const [flag = ''] = splitWords(argument, '\\');
    argument = argument.slice(flag.length).trimStart();
    if (flag === '--') break;
    const [name = '', ...value] = flag.slice(2).replace(/["']/g, '').split('=');
    if (!known.includes(name)) throw parseFailure(line, `unknown flag: --${name}`);
    if (value.length === 0 && keyword === 'HEALTHCHECK')
      throw parseFailure(line, `missing a value on flag: --${name}`);
    flags.set(name, value.join('='));
  }
  return { keyword, flags, argument, text, line };
}

export function splitFirstWord(text: string): readonly [word: string, rest: string] {
  const [word = ''] = text.split(/\s/, 1);
  return [word, text.slice(word.length).trimStart()];
}

function heredocsOf({ text, argument }: Pick<Instruction, 'text' | 'argument'>): readonly {
  readonly end: string;
  readonly stripsTabs: boolean;
}[] {
  if (!/^(ONBUILD\s+)?(RUN|COPY|ADD)\s/i.test(text) || jsonArray(argument) !== undefined) return [];
  // White space may separate the operator from the delimiter.
  return splitWords(argument.replace(/(?<=(?:^|\s)\d*<<-?)\s+/g, ''), '\\').flatMap((word) => {
    const [, dash, name] = /^\d*<<(-?)([^<]+)$/.exec(word) ?? [];
    return name === undefined ? [] : [{ end: name.replace(/["'\\]/g, ''), stripsTabs: dash === '-' }];
  });
}

/** The argument as a JSON array; undefined if it is in shell form. */
export function jsonArray(argument: string): readonly unknown[] | undefined {
  if (!argument.startsWith('[')) return undefined;
  const value = attempt<unknown>(SyntaxError, () => JSON.parse(argument));
  return Array.isArray(value) ? value : undefined;
}
