// The parser shared by the nginx and Caddy readers. It splits configuration files into directives and blocks,
// and records two kinds of problem: errors at which the real proxy exits (`refuse`), and syntax that swarmlab
// does not understand (`skip`). It continues after both, as the known part of a route is still tested.

import { compare } from '../../../simulation/text/text.ts';
import { type MountedTexts, notUnderstood, type Reading, type SettingsMistake, unreadFile } from './types.ts';

export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly block: Directive[];
  readonly hasBlock: boolean;
  /** Such as `/etc/nginx/nginx.conf:12`. */
  readonly place: string;
}

const syntaxes = {
  nginx: {
    end: ';',
    token: /#.*|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[{};\n]|(?:\$\{\w+\}|\\.|[^\s{;])+/g,
  },
  // A line continues after a backslash, and a list of site addresses continues after a comma.
  caddy: { end: '\n', token: /#.*|"(?:\\.|[^"\\])*"|`[^`]*`|\\\r?\n|\n|\S+/g },
};

/** Bounds the depth of blocks, and the number of inclusions. */
const maxSize = 500;

export class DirectiveReader {
  #unread: string | undefined;
  #mistake: SettingsMistake | undefined;
  readonly #syntax: keyof typeof syntaxes;
  readonly #texts: MountedTexts;
  #inclusions = 0;

  constructor(syntax: keyof typeof syntaxes, texts: MountedTexts) {
    this.#syntax = syntax;
    this.#texts = texts;
  }

  /** The first reason why the routes are unknown, and the first error at which the real proxy exits. */
  get problems(): Pick<Reading, 'unread' | 'mistake'> {
    return {
      ...(this.#unread && { unread: this.#unread }),
      ...(this.#mistake && { mistake: this.#mistake }),
    };
  }

  /** Records that a directive is not understood, which marks all routes of the proxy as unknown. */
  skip(directive: Directive | Pick<Directive, 'place'>): void {
    this.#unread ??= notUnderstood(directive);
  }

  /** Like `skip`, and also records an error, unless an earlier problem exists that could explain it. */
  refuse(kind: SettingsMistake['kind'], { place, name }: Pick<Directive, 'place' | 'name'>): void {
    if (this.#unread === undefined) this.#mistake = { kind, place, name };
    this.skip({ place });
  }

  /** The directives of the files that match an absolute path with wildcards. Undefined if there is none. */
  files(pattern: string): readonly Directive[] | undefined {
    const wanted = new RegExp(`^${pattern.replace(/[^\w*]/g, '\\$&').replace(/\*+/g, '[^/]*')}$`);
    const paths = [...this.#texts.keys()].filter(
      (path) => wanted.test(path) || pattern.startsWith(`${path}/`),
    );
    return paths.length === 0 ? undefined : paths.sort(compare).flatMap((path) => this.#parse(path));
  }

  /** Replaces each directive of this name, at any depth, with what it includes. */
  expand(
    directives: readonly Directive[],
    name: string,
    included: (args: readonly string[]) => readonly Directive[] | undefined,
  ): Directive[] {
    return directives.flatMap((directive) => {
      if (directive.name !== name)
        return { ...directive, block: this.expand(directive.block, name, included) };
      const content = this.#inclusions++ < maxSize ? included(directive.args) : undefined;
      if (content === undefined || directive.hasBlock) this.skip(directive);
      return this.expand(content ?? [], name, included);
    });
  }

  #parse(path: string): readonly Directive[] {
    const text = this.#texts.get(path);
    if (text === undefined) this.#unread ??= unreadFile(path);
    const { end, token } = syntaxes[this.#syntax];
    const isCaddy = this.#syntax === 'caddy';
    const top: Directive[] = [];
    const openBlocks = [top];
    const words: string[] = [];
    let [line, start] = [1, ''];
    const refuse = (): void => this.refuse('syntax', { place: `${path}:${line}`, name: '' });
    // Only Caddy skips a byte order mark.
    if (text?.startsWith('\uFEFF') && !isCaddy) refuse();
    const tokens = Array.from(`${text ?? ''}\n`.matchAll(token), ([word]) => word);
    for (const [index, word] of tokens.entries()) {
      if (words.length === 0) start = `${path}:${line}`;
      const continuesLine = isCaddy && openBlocks.length === 1 && words.at(-1)?.endsWith(',') === true;
      if (word === '{' || (word === end && words.length > 0 && !continuesLine)) {
        const [name = '', ...args] = words.splice(0);
        const block: Directive[] = [];
        openBlocks.at(-1)?.push({ name, args, block, hasBlock: word === '{', place: start });
        if (word === '{' && openBlocks.length < maxSize) openBlocks.push(block);
        // Caddy accepts some one-line blocks and rejects others, so the outcome is unknown.
        if (isCaddy && word === '{' && !/^[#\n]/.test(tokens[index + 1] ?? '')) this.skip({ place: start });
      } else if (word === '}') {
        if (isCaddy && words.length > 0) this.skip({ place: start });
        else if (words.length > 0 || openBlocks.length === 1) refuse();
        words.length = 0;
        if (openBlocks.length > 1) openBlocks.pop();
      } else if (word === ';' && !isCaddy) refuse();
      else if (isCaddy && word.startsWith('<<')) this.skip({ place: start });
      else if (!/^(?:#|\\?\r?\n)/.test(word)) words.push(word.replace(/^(["'`])(.*)\1$/s, '$2'));
      line += word.split('\n').length - 1;
    }
    line = (text ?? '').trimEnd().split('\n').length;
    // Caddy accepts some unclosed blocks at the end of a file, so the outcome is unknown.
    if (isCaddy && openBlocks.length > 1) this.skip({ place: `${path}:${line}` });
    else if (words.length > 0 || openBlocks.length > 1) refuse();
    return top;
  }
}

export function named(directives: readonly Directive[], name: string): readonly Directive[] {
  return directives.filter((each) => each.name === name);
}

/** The directives, and all directives nested in their blocks. */
export function descendants(directives: readonly Directive[]): readonly Directive[] {
  return directives.flatMap((each) => [each, ...descendants(each.block)]);
}

/**
 * The host of `http://app:8000/x` or `app:9000`, or `localhost` for the proxy's own container. Undefined if
 * the host is computed at run time.
 */
export function upstreamHost(target: string): string | undefined {
  if (/^(?:\w+:\/\/)?(?:unix[:/]|127\.|:\d)/.test(target)) return 'localhost';
  return /^([\w.-]+)(?:$|[:/]|\$(?:request_)?uri)/.exec(target.replace(/^\w+:\/\/(?:[^/]*@)?/, ''))?.[1];
}

/** Reads a table whose entries are `NAME:FORM`, or `NAME` for any arguments. */
export function formsIn(table: string): readonly (readonly [name: string, form: string])[] {
  return table
    .trim()
    .split(/\s+/)
    .map((entry) => {
      const [name = '', form = ''] = entry.split(':');
      return [name, form];
    });
}

/** @param form a count such as `2`, `1-3` or `1+`; anything else allows every count */
export function fitsCount(form: string, count: number): boolean {
  const [, least, range, most] = /^(\d)([-+])?(\d)?$/.exec(form) ?? [];
  if (least === undefined) return true;
  return count >= Number(least) && (range === '+' || count <= Number(most ?? least));
}
