// Renders a lesson's text. Every string becomes a text node, so a lesson file cannot add markup or load anything.

import type { JSX } from 'preact';
import { linkedEntry } from '../../../../tools/lessons/course.ts';
import type { Inline, Prose } from '../../../../tools/lessons/lesson.ts';

export function InlineText({ content }: { readonly content: readonly Inline[] }): JSX.Element {
  return <>{content.map(inlineElement)}</>;
}

/** Browsers would break a line after the hyphens of `--replicas`. */
export function Code({ text }: { readonly text: string }): JSX.Element {
  const parts = text.split(/(\s+)/);
  return <code>{parts.map((part, i) => (part.includes('-') ? <span key={i}>{part}</span> : part))}</code>;
}

function inlineElement(inline: Inline, key: number): JSX.Element | string {
  if (!('content' in inline))
    return inline.kind === 'code' ? <Code key={key} text={inline.text} /> : inline.text;
  const children = inline.content.map(inlineElement);
  if (inline.kind !== 'link')
    return inline.kind === 'strong' ? <strong key={key}>{children}</strong> : <em key={key}>{children}</em>;
  if (/^https?:\/\//i.test(inline.href)) {
    return (
      <a key={key} href={inline.href} target="_blank" rel="noopener noreferrer">
        {children}
      </a>
    );
  }
  // Of the files that a relative link can name, the page has only the other lessons.
  const lesson = linkedEntry(inline.href);
  return lesson === undefined ? (
    <span key={key}>{children}</span>
  ) : (
    <a key={key} href={`#lesson=${lesson.id}`}>
      {children}
    </a>
  );
}

export function ProseText({ content }: { readonly content: readonly Prose[] }): JSX.Element {
  return <>{content.map(proseElement)}</>;
}

function proseElement(prose: Prose, key: number): JSX.Element {
  switch (prose.kind) {
    case 'paragraph':
      return <p key={key}>{prose.content.map(inlineElement)}</p>;
    case 'quote':
      return <blockquote key={key}>{prose.content.map(proseElement)}</blockquote>;
    case 'listing':
      return (
        <pre key={key} class="listing">
          {prose.text}
        </pre>
      );
    case 'list': {
      const List = prose.isOrdered ? 'ol' : 'ul';
      return (
        <List key={key} class="items">
          {prose.items.map((item, i) => (
            <li key={i}>{item.map(proseElement)}</li>
          ))}
        </List>
      );
    }
    case 'table':
      return (
        <table key={key}>
          <tbody>
            {prose.rows.map((row, i) => (
              <tr key={i}>
                {row.map((cell, j) => {
                  const Cell = i === 0 && cell.length > 0 ? 'th' : 'td';
                  return <Cell key={j}>{cell.map(inlineElement)}</Cell>;
                })}
              </tr>
            ))}
          </tbody>
        </table>
      );
  }
}
