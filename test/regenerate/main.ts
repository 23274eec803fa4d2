// `npm run regenerate -- [PART...] [PAGE...]`: rewrites the generated files that are committed. Pages select the part
// `docs`, and limit it to their examples.

import { execSync } from 'node:child_process';
import process from 'node:process';

const words = process.argv.slice(2);
const pages = words.filter((word) => word.endsWith('.md'));
const named = words.map((word) => (pages.includes(word) ? 'docs' : word));

/** The commands of each part. The first two parts write inputs of the build. */
const parts: Readonly<Record<string, readonly string[]>> = {
  forms: ['tsx test/architecture/forms.ts'],
  docs: [['tsx test/docs/write.ts', ...pages].join(' ')],
  api: ['npm ci --prefix site', 'npm run build', 'tsx site/api-reference.ts'],
  animation: ['npm run build', 'tsx test/apps/web/page/animation.ts'],
};

if (!named.every((name) => name in parts))
  throw new Error(`name pages, or choose from ${Object.keys(parts).join(', ')}`);

for (const [name, commands] of Object.entries(parts)) {
  // Each recording of the animation differs, so it is made only on request.
  const isChosen = named.length === 0 ? name !== 'animation' : named.includes(name);
  if (isChosen) for (const command of commands) execSync(command, { stdio: 'inherit' });
}
