// The configuration of VitePress. site/build.ts has put the Markdown into site/pages.

import { readFileSync } from 'node:fs';
import { type DefaultTheme, defineConfig } from 'vitepress';
import { coursePath, sections, sitePath } from '../contents.ts';
import { anchorOf } from '../markdown.ts';
import { searchRoles } from './search-roles.ts';

function item(text: string, path: string): DefaultTheme.SidebarItem {
  return { text, link: `/${sitePath(path).replace(/\.md$/, '.html')}` };
}

const sidebar = sections().map(({ title, pages }) => ({
  text: title,
  items: pages.flatMap(({ title, path }) => [
    item(title, path),
    ...(path === 'docs/guides/course.md' ? [item('Lessons and exercises', coursePath)] : []),
  ]),
}));

export default defineConfig({
  title: 'swarmlab',
  description: 'A deterministic Docker Swarm simulator',
  // Every link is relative, so one build works under any path.
  base: './',
  srcDir: 'pages',
  outDir: 'dist',
  // A relative address would break when the router moves to a page in another folder.
  head: [
    [
      'link',
      {
        rel: 'icon',
        href: `data:image/svg+xml;base64,${readFileSync('src/apps/web/page/icon.svg', 'base64')}`,
      },
    ],
  ],
  markdown: {
    anchor: { slugify: anchorOf },
    // The manual is full of Go templates, which are neither attributes nor expressions of Vue.
    attrs: false,
    config(markdown) {
      markdown.renderer.rules.code_inline = (tokens, index) =>
        `<code v-pre>${markdown.utils.escapeHtml(tokens[index]?.content ?? '')}</code>`;
    },
    theme: { light: 'github-light-high-contrast', dark: 'github-dark-high-contrast' },
  },
  vite: { plugins: [searchRoles], build: { chunkSizeWarningLimit: 2_000 } },
  themeConfig: {
    nav: [
      { text: 'Manual', link: '/docs/index.html', activeMatch: '/docs/' },
      { text: 'Course', link: '/playground/index.html#lesson=', target: '_self' },
      { text: 'Playground', link: '/playground/index.html', target: '_self' },
    ],
    sidebar,
    search: {
      provider: 'local',
      options: {
        miniSearch: {
          // The guides come before the far longer rules, references of types and pages for contributors.
          searchOptions: {
            boostDocument: (id: string) =>
              /(?:rules|dev|reference\/api|sim-scenarios)\//.test(id) ? 0.4 : 1,
          },
        },
      },
    },
  },
});
