// A Vite plugin that removes the time limits of the manual's examples when they are loaded. Those limits suit an idle
// computer. The limit of the configuration then applies.

import type { Plugin } from 'vite';

export const withoutTimeLimits: Plugin = {
  name: 'without-time-limits',
  enforce: 'pre',
  transform: (code, id) =>
    /\.test\.m?ts$/.test(id) ? { code: code.replace(/^\}, [\d_]+\);$/gm, '});'), map: null } : undefined,
};
