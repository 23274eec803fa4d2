// Converts the tokens of marked to prose. Only its lexer is used, so no HTML is ever produced.

import { decodeHTMLStrict } from 'entities/decode';
import type { MarkedToken, Token } from 'marked';
import type { Inline, Prose } from './lesson.ts';

/** `Token` also covers the tokens of extensions, of which none is installed. */
export function isBuiltIn(token: Token): token is MarkedToken {
  return token.type !== '';
}

export function proseOf(tokens: readonly Token[]): Prose[] {
  return tokens.filter(isBuiltIn).flatMap((token): Prose[] => {
    switch (token.type) {
      case 'space':
      case 'hr':
      case 'def':
      case 'checkbox':
        return [];
      case 'paragraph':
        return [{ kind: 'paragraph', content: inlineOf(token.tokens) }];
      case 'heading':
        return [{ kind: 'paragraph', content: [{ kind: 'strong', content: inlineOf(token.tokens) }] }];
      case 'code':
        return [{ kind: 'listing', text: token.text }];
      case 'blockquote':
        return [{ kind: 'quote', content: proseOf(token.tokens) }];
      case 'list':
        return [
          { kind: 'list', isOrdered: token.ordered, items: token.items.map((item) => proseOf(item.tokens)) },
        ];
      case 'table': {
        const rows = [token.header, ...token.rows].map((row) => row.map((cell) => inlineOf(cell.tokens)));
        return [{ kind: 'table', rows }];
      }
      default:
        return [{ kind: 'paragraph', content: inlineOf([token]) }];
    }
  });
}

/** A URL with a scheme other than http or https, such as `javascript:`. */
const unsafeUrl = /^(?!https?:\/\/)[^/?#]*:/i;

export function inlineOf(tokens: readonly Token[]): Inline[] {
  return tokens.filter(isBuiltIn).flatMap((token): Inline[] => {
    switch (token.type) {
      case 'codespan':
        return [{ kind: 'code', text: token.text }];
      case 'strong':
        return [{ kind: 'strong', content: inlineOf(token.tokens) }];
      case 'em':
        return [{ kind: 'emphasis', content: inlineOf(token.tokens) }];
      case 'link':
      case 'image': {
        const content = inlineOf(token.tokens);
        const href = decodeHTMLStrict(token.href);
        return unsafeUrl.test(href) ? content : [{ kind: 'link', href, content }];
      }
      case 'br':
        return [{ kind: 'text', text: ' ' }];
      case 'escape':
        return [{ kind: 'text', text: token.text }];
      case 'text':
        return token.tokens
          ? inlineOf(token.tokens)
          : [{ kind: 'text', text: unwrapped(decodeHTMLStrict(token.text)) }];
      default:
        return [{ kind: 'text', text: unwrapped(token.raw) }];
    }
  });
}

/** Joins the lines of a paragraph. Chinese text has no spaces between words. */
function unwrapped(text: string): string {
  return text
    .replace(/(?<=[\p{Script=Han}，。；：、！？）])\n(?=[\p{Script=Han}（])/gu, '')
    .replaceAll('\n', ' ');
}
