// An embedding page can hide parts: `?hide=top,words,time,terminal`.

const parts = ['top', 'words', 'time', 'terminal'];

/** CSS classes for the hidden parts. */
export const hidden = (new URLSearchParams(location.search).get('hide') ?? '')
  .split(',')
  .filter((part) => parts.includes(part))
  .map((part) => `no-${part}`)
  .join(' ');
