// Splits the files of nginx and Caddy into directives and blocks. A mistake does not cost the rest of the file.

import { type MountedTexts, unreadFile } from './types.ts';

export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly block: Directive[];
  /** Such as `/etc/nginx/nginx.conf:12`. */
  readonly place: string;
}

const syntaxes = {
  nginx: { end: ';', token: /#.*|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[{};\n]|(?:\$\{\w+\}|[^\s{};])+/g },
  caddy: { end: '\n', token: /#.*|"(?:\\.|[^"\\])*"|`[^`]*`|\n|\S+/g },
};

/** Bounds the depth of blocks, and the number of inclusions. */
const maxSize = 500;

export class DirectiveReader {
  /** The first thing that it has not understood, as a clause. */
  unread: string | undefined;
  readonly #syntax: keyof typeof syntaxes;
  readonly #texts: MountedTexts;
  #inclusions = 0;

  constructor(syntax: keyof typeof syntaxes, texts: MountedTexts) {
    this.#syntax = syntax;
    this.#texts = texts;
  }

  skip({ place }: Pick<Directive, 'place'>): void {
    this.unread ??= `${place} is not understood`;
  }

  /** The directives of the files that match an absolute path with wildcards. Undefined if there is none. */
  files(pattern: string): readonly Directive[] | undefined {
    const wanted = new RegExp(`^${pattern.replace(/[^\w*]/g, '\\$&').replace(/\*+/g, '[^/]*')}$`);
    const paths = [...this.#texts.keys()].filter(
      (path) => wanted.test(path) || pattern.startsWith(`${path}/`),
    );
    return paths.length === 0 ? undefined : paths.flatMap((path) => this.#parse(path));
  }

  /** Replaces each directive of this name, at any depth, with what it includes. */
  expand(
    directives: readonly Directive[],
    name: string,
    included: (target: string) => readonly Directive[] | undefined,
  ): Directive[] {
    return directives.flatMap((directive) => {
      if (directive.name !== name)
        return { ...directive, block: this.expand(directive.block, name, included) };
      const found = this.#inclusions++ < maxSize ? included(directive.args[0] ?? '') : undefined;
      if (found === undefined) this.skip(directive);
      return this.expand(found ?? [], name, included);
    });
  }

  #parse(path: string): readonly Directive[] {
    const text = this.#texts.get(path);
    if (text === undefined) this.unread ??= unreadFile(path);
    const { end, token } = syntaxes[this.#syntax];
    const top: Directive[] = [];
    const open = [top];
    const words: string[] = [];
    let line = 1;
    for (const [word] of `${text ?? ''}\n`.matchAll(token)) {
      const place = `${path}:${line}`;
      line += word.split('\n').length - 1;
      if (word === '{' || (word === end && words.length > 0)) {
        const [name = '', ...args] = words.splice(0);
        const block: Directive[] = [];
        open.at(-1)?.push({ name, args, block, place });
        if (word === '{' && open.length < maxSize) open.push(block);
      } else if (word === '}') {
        if (words.splice(0).length > 0 || open.length === 1) this.skip({ place });
        if (open.length > 1) open.pop();
      } else if (word !== end && !/^[#\n]/.test(word)) words.push(word.replace(/^(["'`])(.*)\1$/s, '$2'));
    }
    if (words.length > 0 || open.length > 1) this.skip({ place: `the end of ${path}` });
    return top;
  }
}

export function named(directives: readonly Directive[], name: string): readonly Directive[] {
  return directives.filter((each) => each.name === name);
}

/** With all that their blocks contain. */
export function descendants(directives: readonly Directive[]): readonly Directive[] {
  return directives.flatMap((each) => [each, ...descendants(each.block)]);
}

/** The host of `http://app:8000/x` or `app:9000`; `localhost` for the container itself. Undefined if it is computed. */
export function upstreamHost(target: string): string | undefined {
  if (/^(?:\w+:\/\/)?(?:unix[:/]|127\.|:\d)/.test(target)) return 'localhost';
  return /^([\w.-]+)(?:$|[:/]|\$(?:request_)?uri)/.exec(target.replace(/^\w+:\/\/(?:[^/]*@)?/, ''))?.[1];
}
