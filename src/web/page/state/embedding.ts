// A page that embeds this one hides what it does not need: `?hide=top,words,time,terminal`.

const parts = ['top', 'words', 'time', 'terminal'];

/** Classes of the page for what is hidden. */
export const hidden = (new URLSearchParams(location.search).get('hide') ?? '')
  .split(',')
  .filter((part) => parts.includes(part))
  .map((part) => `no-${part}`)
  .join(' ');
