// Writes docs/commands.md, and what the commands of docs/first-evening.md print: `npm run docs`.

import { readFileSync, writeFileSync } from 'node:fs';
import { replayed } from '../shell/tutorial/replay.ts';
import { commandsPage } from './reference-page.ts';

const docs = new URL('../../docs/', import.meta.url);
writeFileSync(new URL('commands.md', docs), commandsPage());
const evening = new URL('first-evening.md', docs);
replayed(readFileSync(evening, 'utf8')).then((page) => writeFileSync(evening, page));
