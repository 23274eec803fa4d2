// The Chinese lessons, by path.

export const sources = import.meta.glob<string>('../../../../../docs/lessons/*/zh.md', {
  query: '?raw',
  import: 'default',
  eager: true,
});
