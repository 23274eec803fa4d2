// `npm run docs`: writes docs/commands.md and the command output in docs/first-evening.md.

import { readFileSync, writeFileSync } from 'node:fs';
import { replayed } from '../shell/tutorial/replay.ts';
import { commandsPage } from './reference-page.ts';

const docs = new URL('../../docs/', import.meta.url);
writeFileSync(new URL('commands.md', docs), commandsPage());
const evening = new URL('first-evening.md', docs);
replayed(readFileSync(evening, 'utf8')).then((page) => writeFileSync(evening, page));
