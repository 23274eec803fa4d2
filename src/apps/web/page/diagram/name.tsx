// Shortens names to fit: the stack prefix is dropped first, then the middle. A trailing number always stays.

import type { JSX } from 'preact';
import type { ServiceViewModel } from '../../../../lab/observe/view-model/view-model.ts';

/** Names up to this length are never cut. */
const short = 10;

/** Shortens `shop_db.1` to `db.1`. @param name the name of the service or of one of its tasks */
export function withoutStack(name: string, service: ServiceViewModel | undefined): string {
  return service?.stack === undefined ? name : name.slice(service.stack.length + 1);
}

/** The image's name and tag, without its registry, path and digest. */
export function shortImage(image: string): string {
  return image.replace(/@sha256:.*/, '').replace(/.*\//, '');
}

export function Name({ text }: { readonly text: string }): JSX.Element {
  if (text.length <= short) return <bdi>{text}</bdi>;
  const number = /[.\-_]?\d+$/.exec(text)?.index ?? text.length;
  return (
    <bdi class="middle" title={text}>
      <bdi>{text.slice(0, number)}</bdi>
      <bdi>{text.slice(number)}</bdi>
    </bdi>
  );
}
