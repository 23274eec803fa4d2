// The English lessons, by path.

export const sources = import.meta.glob<string>('../../../../../docs/lessons/*/en.md', {
  query: '?raw',
  import: 'default',
  eager: true,
});
