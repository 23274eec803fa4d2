// The image to which the page suggests an update.

/** An image with the tag after this one: `nginx:1.28` is followed by `nginx:1.29`. */
export function nextImage(image: string): string {
  const tag = /^(.*:)([^/]*?)(\d+)([^\d/]*)$/.exec(image.replace(/@.*/, ''));
  if (tag === null) return `${image.replace(/[@:][^/]*$/, '')}:2`;
  const [, name = '', before = '', number = '0', after = ''] = tag;
  return `${name}${before}${Number(number) + 1}${after}`;
}
